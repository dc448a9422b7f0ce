package org.quorate.rest.request;

import jakarta.servlet.Filter;
import jakarta.servlet.Servlet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.InvalidSyntaxException;
import org.osgi.framework.ServiceReference;
import org.osgi.service.servlet.context.ServletContextHelper;
import org.osgi.service.servlet.runtime.dto.RequestInfoDTO;
import org.osgi.service.servlet.whiteboard.Preprocessor;
import org.quorate.access.Caller;
import org.quorate.spi.rest.Allowed;

/** The servlet and the filters that the HTTP server selects for a path. Whatever cannot be identified counts as a plugin's. */
record Destination(BundleContext context, RequestInfoDTO info) {
    static final String API_PATH = "/api2/json";

    /** What serves the path. */
    enum Kind {
        NOTHING,
        CONSOLE,
        API,
        APPLICATION,
        SERVLET
    }

    /** Returns the service ID of the servlet or resource, which is negative for one of the {@code HttpService}, and 0 without any. */
    long id() {
        if (info.servletDTO != null) {
            return info.servletDTO.serviceId;
        }
        return info.resourceDTO == null ? 0 : info.resourceDTO.serviceId;
    }

    Kind kind() {
        if (info.servletDTO == null) {
            return info.resourceDTO == null ? Kind.NOTHING : Kind.SERVLET;
        }
        return switch (service(Servlet.class.getName(), id())
                .map(ServiceReference::getBundle)
                .map(Bundle::getSymbolicName)
                .orElse("")) {
            case "org.quorate.console" -> Kind.CONSOLE;
            case "org.eclipse.osgitech.rest.servlet.whiteboard" -> isDefaultApplication() ? Kind.API : Kind.APPLICATION;
            default -> Kind.SERVLET;
        };
    }

    private boolean isDefaultApplication() {
        return List.of(info.servletDTO.patterns).contains("/*")
                && service(ServletContextHelper.class.getName(), info.servletContextId)
                        .filter(helper -> API_PATH.equals(helper.getProperty("osgi.http.whiteboard.context.path")))
                        .isPresent();
    }

    /** Returns whether the servlet, its context or a filter has been unregistered, which the HTTP server learns a moment later. */
    boolean isChanging() {
        return LongStream.concat(
                        LongStream.of(id(), info.servletContextId),
                        Stream.of(info.filterDTOs).mapToLong(filter -> filter.serviceId))
                .anyMatch(id -> id > 0 && service(null, id).isEmpty());
    }

    /** Returns whether a plugin's filter or preprocessor receives the request, and so can reply instead of the servlet. */
    boolean isIntercepted() {
        return Stream.of(info.filterDTOs)
                        .anyMatch(filter -> service(Filter.class.getName(), filter.serviceId)
                                .filter(this::isOwn)
                                .isEmpty())
                || Stream.of(Preprocessor.class.getName(), "org.osgi.service.http.whiteboard.Preprocessor")
                        .flatMap(type -> services(type, null))
                        .anyMatch(service -> !isOwn(service));
    }

    private boolean isOwn(ServiceReference<?> service) {
        var bundle = service.getBundle();
        return bundle != null && (bundle.getBundleId() == 0 || bundle.equals(context.getBundle()));
    }

    /** Returns what the caller lacks. A servlet that declares nothing may run any code as root, as the Felix Web Console does. */
    Optional<String> missingPrivilege(Caller caller) {
        var servlet = service(null, id());
        if (servlet.isEmpty() || !(servlet.get().getProperty("quorate.allowed") instanceof String privilege)) {
            return caller.isRootEquivalent() ? Optional.empty() : Optional.of("Permissions.Modify on /");
        }
        var path = Objects.toString(servlet.get().getProperty("quorate.allowed.path"), "/");
        return privilege.equals(Allowed.USERS)
                        || privilege.equals(Allowed.WORLD)
                        || caller.isRoot()
                        || caller.may(privilege, path)
                ? Optional.empty()
                : Optional.of(privilege + " on " + path);
    }

    private Optional<ServiceReference<?>> service(@Nullable String type, long id) {
        return services(type, "(service.id=" + id + ")").findFirst();
    }

    private Stream<ServiceReference<?>> services(@Nullable String type, @Nullable String filter) {
        try {
            var found = context.getAllServiceReferences(type, filter);
            return found == null ? Stream.empty() : Stream.of(found);
        } catch (InvalidSyntaxException e) {
            throw new IllegalStateException(e);
        }
    }
}
