package org.quorate.rest.request;

import jakarta.ws.rs.NameBinding;
import jakarta.ws.rs.WebApplicationException;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.PreMatching;
import jakarta.ws.rs.core.Response;
import java.io.IOException;
import java.io.InputStream;
import java.net.URLDecoder;
import java.nio.channels.ByteChannel;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.glassfish.jersey.internal.inject.InjectionManager;
import org.glassfish.jersey.internal.inject.Providers;
import org.glassfish.jersey.model.internal.RankedComparator;
import org.glassfish.jersey.server.ContainerRequest;
import org.jspecify.annotations.Nullable;
import org.quorate.access.Caller;
import org.quorate.operations.ByJoiner;
import org.quorate.operations.Request;
import org.quorate.operations.RouteDispatcher;
import org.quorate.operations.declaration.Binding;
import org.quorate.operations.declaration.Declaration;
import org.quorate.operations.declaration.PathTemplate;
import org.quorate.operations.declaration.RouteBinding;
import org.quorate.rest.response.ErrorReply;
import org.quorate.rest.response.UnknownRoutes;
import org.quorate.spi.operation.OperationContext;
import org.quorate.spi.operation.OperationException;
import org.quorate.support.Upgradable;

/** Passes requests to their operations. It runs before Jersey matches a resource, because a resource class hides all paths below its own. */
@PreMatching
final class OperationFilter implements ContainerRequestFilter {
    private final RouteDispatcher routes;
    private final Callers callers;
    private final NodeProxy proxy;
    private final Guards.Config config;
    private final Predicate<String> isMissingResource;
    private final InjectionManager injection;
    private volatile @Nullable List<ContainerRequestFilter> laterFilters;

    private record Anonymous() implements Caller {
        @Override
        public String getName() {
            return "anonymous";
        }

        @Override
        public boolean isRoot() {
            return false;
        }

        @Override
        public boolean may(String privilege, String path) {
            return false;
        }
    }

    private record Client(Caller caller, ContainerRequestContext request, Upload upload)
            implements OperationContext, Upgradable {
        @Override
        public String origin() {
            return Origin.of(request);
        }

        @Override
        public InputStream input() {
            return upload.file();
        }

        @Override
        public boolean wantsWebSocket() {
            return Upgrades.isRequested(request);
        }

        @Override
        public ByteChannel upgrade() throws IOException {
            return Upgrades.accept(request);
        }
    }

    private record Server(
            String program, boolean logsReads, Duration pluginTimeout, Function<String, Optional<Response>> proxy)
            implements Request.Server {
        @Override
        public Optional<?> forward(String node) {
            return proxy.apply(node);
        }

        @Override
        public int status(RuntimeException failure) {
            return failure instanceof WebApplicationException refusal
                    ? refusal.getResponse().getStatus()
                    : Request.Server.super.status(failure);
        }
    }

    OperationFilter(
            RouteDispatcher routes,
            Callers callers,
            NodeProxy proxy,
            Guards.Config config,
            Predicate<String> isMissingResource,
            InjectionManager injection) {
        this.isMissingResource = isMissingResource;
        this.routes = routes;
        this.callers = callers;
        this.proxy = proxy;
        this.config = config;
        this.injection = injection;
    }

    @Override
    public void filter(ContainerRequestContext request) throws IOException {
        var path = PathTemplate.split(request.getUriInfo().getPath(false)).stream()
                .map(segment -> URLDecoder.decode(segment.replace("+", "%2B"), StandardCharsets.UTF_8))
                .toList();
        var method = request.getMethod().equals("HEAD") ? "GET" : request.getMethod();
        var target = routes.find(method, path);
        if (target.isPresent()) {
            handle(request, path, target.get());
            return;
        }
        var absence = routes.absence(method, path);
        if (absence.isPresent()) {
            forwardOrRefuse(request, path, absence.get());
        } else if (isMissingResource.test("/" + String.join("/", path))) {
            UnguardedRefusal.refuse(request, ErrorReply.json(ErrorReply.RETRY));
        } else if (routes.targets().stream()
                .anyMatch(other -> other.route().path().match(path).isPresent())) {
            request.setProperty(UnknownRoutes.OTHER_METHOD, true);
        }
    }

    /** Handles the route of a feature that this node does not run, but another node may. */
    private void forwardOrRefuse(ContainerRequestContext request, List<String> path, OperationException absence)
            throws IOException {
        if (Callers.isJoiner(request)) {
            throw absence;
        }
        request.setSecurityContext(new Guard.Identified(callers.identify(request)));
        EarlyRefusals.begin(request);
        Upload.discardIfForwarded(request);
        var node = Request.nodeOf(path).orElseThrow(() -> absence);
        if (!isAbortedByPlugin(request)) {
            var unknown = new Declaration(Map.of(), Optional.empty(), false, true);
            request.abortWith(
                    proxy.forward(request, node, form(request, unknown, RequestBody.parameters(request, unknown)))
                            .orElseThrow(() -> absence));
            EarlyRefusals.end(request);
        }
    }

    private static byte[] form(
            ContainerRequestContext request, Declaration declaration, Map<String, List<String>> given) {
        return RequestBody.hasParameters(request, declaration) ? RequestBody.form(given) : new byte[0];
    }

    private void handle(ContainerRequestContext request, List<String> path, RouteDispatcher.Target target)
            throws IOException {
        var declaration = target.route().binding().declaration();
        var caller = declaration.isForWorld() ? new Anonymous() : identify(request, path, target.route());
        Upload.discardIfForwarded(request);
        if (isAbortedByPlugin(request)) {
            return;
        }
        if (Upgrades.isRequested(request)) {
            Upgrades.requireSameOrigin(request);
        }
        var given = RequestBody.parameters(request, declaration);
        var upload = new Upload(request);
        upload.readFields(caller, target.route(), path, given);
        var server = new Server(
                Audit.PROGRAM,
                config.log_reads(),
                Duration.ofSeconds(Math.max(1, config.plugin_timeout_seconds())),
                node -> {
                    if (declaration.upload()) {
                        return proxy.forwardUpload(request, node, given, upload);
                    }
                    if (Upgrades.isRequested(request)) {
                        return proxy.forwardWebSocket(request, node);
                    }
                    return proxy.forward(request, node, form(request, declaration, given));
                });
        EarlyRefusals.end(request);
        try {
            var result = routes.call(
                    target, new Request(new Client(caller, request, upload), request.getMethod(), path, given), server);
            request.abortWith(
                    result instanceof Response forwarded
                            ? forwarded
                            : Upgrades.response(request)
                                    .orElseGet(() -> Response.ok(result).build()));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new OperationException(OperationException.Kind.FAILED, "this node is shutting down");
        }
    }

    private Caller identify(ContainerRequestContext request, List<String> path, RouteBinding route) {
        var step = route.binding().method().getAnnotation(ByJoiner.class);
        Caller caller;
        if (step != null && Callers.isJoiner(request)) {
            var variables = route.path().match(path).orElseThrow();
            var problem = route.binding().declaration().errors(variables).get(Binding.NODE);
            if (problem != null) {
                throw OperationException.invalid(Binding.NODE, problem);
            }
            caller = callers.joiner(
                    request, Objects.requireNonNull(variables.get(Binding.NODE)).getFirst(), step.value());
        } else {
            caller = callers.identify(request);
        }
        request.setSecurityContext(new Guard.Identified(caller));
        EarlyRefusals.begin(request);
        return caller;
    }

    /** Runs the filters that Jersey would run after matching, with which a plugin can refuse any request. */
    private boolean isAbortedByPlugin(ContainerRequestContext request) throws IOException {
        var filters = laterFilters;
        if (filters == null) {
            filters = StreamSupport.stream(
                            Providers.getAllProviders(
                                            injection,
                                            ContainerRequestFilter.class,
                                            new RankedComparator<ContainerRequestFilter>())
                                    .spliterator(),
                            false)
                    .filter(filter -> Stream.of(filter.getClass().getAnnotations())
                            .noneMatch(annotation -> annotation instanceof PreMatching
                                    || annotation.annotationType().isAnnotationPresent(NameBinding.class)))
                    .toList();
            laterFilters = filters;
        }
        for (var filter : filters) {
            filter.filter(request);
            if (((ContainerRequest) request).getAbortResponse() != null) {
                return true;
            }
        }
        return false;
    }
}
