package org.quorate.rest.request;

import static jakarta.servlet.http.HttpServletResponse.SC_FORBIDDEN;
import static jakarta.servlet.http.HttpServletResponse.SC_NOT_FOUND;
import static jakarta.servlet.http.HttpServletResponse.SC_SERVICE_UNAVAILABLE;
import static jakarta.servlet.http.HttpServletResponse.SC_UNAUTHORIZED;

import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.ws.rs.container.DynamicFeature;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.BundleContext;
import org.osgi.framework.InvalidSyntaxException;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Modified;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.metatype.annotations.AttributeDefinition;
import org.osgi.service.metatype.annotations.Designate;
import org.osgi.service.metatype.annotations.ObjectClassDefinition;
import org.osgi.service.servlet.runtime.HttpServiceRuntime;
import org.quorate.access.Caller;
import org.quorate.rest.request.Destination.Kind;
import org.quorate.rest.response.ApiException;
import org.quorate.rest.response.ErrorReply;

/**
 * Requires a login for everything on the HTTP server except the console's files and the default REST application, which has {@link Guards}.
 * Its references are optional, so that the console's files are served while the node cannot authenticate.
 */
@Component(
        immediate = true,
        service = {},
        configurationPid = ServletGuard.PID)
@Designate(ocd = ServletGuard.Config.class)
public final class ServletGuard implements Filter {
    static final String PID = "org.quorate.rest.plugins";

    /** The request attribute with the {@link Caller}, or with {@code true} on a public path. */
    static final String ADMISSION = ServletGuard.class.getName();

    /** The request attribute with the server's own request, for {@link Upgrades}. */
    static final String REQUEST = ADMISSION + ".request";

    private static final System.Logger LOG = System.getLogger(ServletGuard.class.getName());
    private static final Pattern CONSOLE_FILES =
            Pattern.compile("/(index\\.html|icon\\.svg|licenses\\.txt|(assets|panels)/.+)?");
    private static final String RETRY = ErrorReply.RETRY;

    /** The request attribute of a request that a servlet other than the API's has received. */
    private static final String DELIVERED = ADMISSION + ".delivered";

    @ObjectClassDefinition(name = "Servlets of plugins")
    @interface Config {
        @AttributeDefinition(
                name = "Public paths",
                required = false,
                description =
                        "Comma-separated paths, such as /acme/hook, at and below which the servlets and REST applications of plugins need no login.")
        String public_paths() default "";
    }

    @Reference(cardinality = ReferenceCardinality.OPTIONAL)
    private volatile @Nullable Callers callers;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, target = Guards.FILTER)
    private volatile @Nullable DynamicFeature guards;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL)
    private volatile @Nullable ApiDocument api;

    @Reference
    private volatile List<Map.Entry<Map<String, Object>, HttpServiceRuntime>> servers = List.of();

    private final BundleContext context;
    private final Consumer<Optional<Filter>> checkpoint;
    private volatile PublicPaths publicPaths = new PublicPaths(List.of());

    /** Creates the guard, and the checkpoint unless it exists. */
    @Activate
    public ServletGuard(BundleContext context)
            throws InvalidSyntaxException, IOException, ReflectiveOperationException {
        this.context = context;
        checkpoint = GuardRequirement.checkpoint(context);
    }

    @Activate
    @Modified
    void configure(Config config) {

        publicPaths = PublicPaths.parse(
                config.public_paths(),
                entry -> LOG.log(
                        System.Logger.Level.WARNING,
                        "public.paths of {0}: {1} is ignored; write an absolute path without wildcards, such as /acme/hook",
                        PID,
                        entry));
        if (!publicPaths.prefixes().isEmpty()) {
            LOG.log(System.Logger.Level.INFO, "plugins serve these paths without a login: {0}", publicPaths.prefixes());
        }
        checkpoint.accept(Optional.of(this));
    }

    @Deactivate
    void close() {
        checkpoint.accept(Optional.empty());
    }

    @Override
    public void doFilter(ServletRequest in, ServletResponse out, FilterChain chain)
            throws IOException, ServletException {
        var request = (HttpServletRequest) in;
        var response = (HttpServletResponse) out;

        Caller caller = null;
        try {
            var destination = destination(request);
            var kind = destination.kind();
            if (publicPaths.contains(request.getRequestURI()) && publicPaths.contains(destination.info().path)) {
                request.setAttribute(ADMISSION, true);
            } else if (needsLogin(request, destination, kind)) {
                caller = identify(request);
                authorize(caller, destination);
                request.setAttribute(ADMISSION, caller);
            }
            request.setAttribute(REQUEST, request);
            chain.doFilter(new AdmittedRequest(request, caller, () -> confirm(request, destination, kind)), response);
            Upload.discardRest(request, response);
        } catch (AdmittedRequest.ServletChangedException _) {
            ErrorReply.send(request, response, SC_SERVICE_UNAVAILABLE, RETRY);
        } catch (ApiException e) {
            int status = e.getResponse().getStatus();
            ErrorReply.send(
                    request,
                    response,
                    status,
                    e.getMessage()
                            + (status == SC_UNAUTHORIZED
                                    ? "; log in to the console at / and enter this address again, or send an API token"
                                    : ""));
        } finally {
            if (caller != null && guards instanceof Guards common) {
                common.audit().record(caller, request.getMethod(), request.getRequestURI(), response.getStatus());
            }
        }
    }

    /** Returns whether the server has selected the servlet for which the request was admitted. */
    private boolean confirm(HttpServletRequest request, Destination destination, Kind kind) {
        if (destination(request).id() != destination.id()) {
            return false;
        }
        if (kind != Kind.API) {
            request.setAttribute(DELIVERED, true);
        }
        return true;
    }

    /** Returns whether a route of the API or another servlet has received the request with these attributes. */
    public static boolean wasDelivered(Function<String, @Nullable Object> attributes) {
        return attributes.apply(DELIVERED) != null || attributes.apply(UnguardedRefusal.GUARDED) != null;
    }

    /** A factory configuration of Felix HTTP adds a server with other servlets, so the port selects among several. */
    private Destination destination(HttpServletRequest request) {
        var all = servers;
        var path = request.getServletPath() + Objects.requireNonNullElse(request.getPathInfo(), "");
        return all.stream()
                .filter(server -> all.size() == 1
                        || Arrays.deepToString(new Object[] {server.getKey().get("osgi.http.endpoint")})
                                .contains(":" + request.getLocalPort() + "/"))
                .findFirst()
                .map(server -> new Destination(context, server.getValue().calculateRequestInfoDTO(path)))
                .orElseThrow(() -> new ApiException(SC_SERVICE_UNAVAILABLE, RETRY));
    }

    /** A plugin's filter sees anonymous requests only for Quorate's own paths. Otherwise a filter for all paths would prevent the login. */
    private boolean needsLogin(HttpServletRequest request, Destination destination, Kind kind) {
        var path = destination.info().path;
        boolean isApi = path.startsWith(Destination.API_PATH + "/");
        if ((isApi && (kind == Kind.NOTHING || kind == Kind.CONSOLE)) || destination.isChanging()) {
            throw new ApiException(SC_SERVICE_UNAVAILABLE, RETRY);
        }
        var routes = api;
        return switch (kind) {
            case SERVLET, APPLICATION -> true;
            case CONSOLE ->
                destination.isIntercepted() && !CONSOLE_FILES.matcher(path).matches();
            case API ->
                destination.isIntercepted()
                        && (routes == null
                                || !routes.hasRoute(
                                        request.getMethod(), path.substring(Destination.API_PATH.length())));
            case NOTHING -> {
                if (!destination.isIntercepted()) {
                    throw new ApiException(SC_NOT_FOUND, "file not found"); // instead of a plugin's error page
                }
                yield true;
            }
        };
    }

    private Caller identify(HttpServletRequest request) {
        var current = callers;
        if (current == null) {
            throw new ApiException(SC_SERVICE_UNAVAILABLE, UnguardedRefusal.MESSAGE);
        }
        return current.identify(request);
    }

    /** Leaves the methods of a REST application to {@link ApplicationGuards}. */
    private static void authorize(Caller caller, Destination destination) {
        if (destination.kind() != Kind.APPLICATION) {
            destination.missingPrivilege(caller).ifPresent(missing -> {
                throw new ApiException(SC_FORBIDDEN, "permission denied - this path needs " + missing);
            });
        }
    }
}
