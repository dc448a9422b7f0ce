package org.quorate.rest.request;

import jakarta.ws.rs.Path;
import jakarta.ws.rs.Priorities;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.DynamicFeature;
import jakarta.ws.rs.container.ResourceInfo;
import jakarta.ws.rs.core.Feature;
import jakarta.ws.rs.core.FeatureContext;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.glassfish.jersey.InjectionManagerProvider;
import org.glassfish.jersey.server.spi.AbstractContainerLifecycleListener;
import org.glassfish.jersey.server.spi.Container;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.jakartars.whiteboard.propertytypes.JakartarsExtension;
import org.osgi.service.metatype.annotations.AttributeDefinition;
import org.osgi.service.metatype.annotations.Designate;
import org.osgi.service.metatype.annotations.ObjectClassDefinition;
import org.quorate.access.AuditLog;
import org.quorate.operations.RouteDispatcher;
import org.quorate.rest.plugin.GuardedInvocations;
import org.quorate.rest.plugin.ResourcePresence;
import org.quorate.rest.response.ApiException;
import org.quorate.rest.response.Envelope;
import org.quorate.rest.response.FailureMapper;
import org.quorate.rest.response.JsonBodyWriter;
import org.quorate.rest.response.UnknownRoutes;
import org.quorate.spi.operation.ReadOnly;

/**
 * Guards each method of each resource, and adds all other extensions of the API. They are one service, because the whiteboard builds an
 * application from whichever services exist at that moment.
 */
@Component(
        service = {DynamicFeature.class, Feature.class},
        configurationPid = "org.quorate.rest")
@JakartarsExtension
@Designate(ocd = Guards.Config.class)
public final class Guards implements DynamicFeature, Feature {
    /** The filter that selects this service. */
    public static final String FILTER = "(component.name=org.quorate.rest.request.Guards)";

    private static final System.Logger LOG = System.getLogger(Guards.class.getName());

    @ObjectClassDefinition(name = "REST API")
    @interface Config {
        @AttributeDefinition(
                name = "Log reads",
                description =
                        "Log every read-only request in the cluster log. By default, repeated reads by one user"
                                + " are summarized as a count. The log is short and shared by all nodes, so reads displace other entries.")
        boolean log_reads() default false;

        @AttributeDefinition(
                name = "Plugin timeout",
                min = "1",
                description = "Seconds after which a request to a plugin's route fails.")
        int plugin_timeout_seconds() default 60;
    }

    private final Callers callers;
    private final NodeProxy proxy;
    private final ApiDocument document;
    private final RouteDispatcher routes;
    private final Config config;
    private final Audit audit;
    private final GuardedInvocations invocations;
    private final ResourcePresence presence;
    private volatile boolean active = true;
    private volatile Build latest = new Build();

    /** One application that the whiteboard has built. */
    private static final class Build extends AbstractContainerLifecycleListener {
        final Set<String> resourcePaths = ConcurrentHashMap.newKeySet();
        volatile boolean running;

        @Override
        public void onStartup(Container container) {
            running = true;
        }

        @Override
        public void onShutdown(Container container) {
            running = false;
        }
    }

    /** Stands before a method that does not say what it needs. */
    private static final class Closed implements ContainerRequestFilter {
        private static final int FAILED = 500;

        @Override
        public void filter(ContainerRequestContext request) {
            throw new ApiException(
                    FAILED,
                    "this route is disabled because its parameter declarations are invalid; see the log of this node");
        }
    }

    /** With those who know the callers and the other nodes, and tells what there is. */
    @Activate
    public Guards(
            @Reference Callers callers,
            @Reference NodeProxy proxy,
            @Reference ApiDocument document,
            @Reference AuditLog auditLog,
            @Reference RouteDispatcher routes,
            @Reference ResourcePresence presence,
            Config config) {
        this.presence = presence;
        this.routes = routes;
        this.config = config;
        this.callers = callers;
        this.proxy = proxy;
        this.document = document;
        this.audit = new Audit(auditLog, config.log_reads(), false);
        this.invocations = new GuardedInvocations(Duration.ofSeconds(Math.max(1, config.plugin_timeout_seconds())));
    }

    @Deactivate
    void close() {
        active = false;
    }

    /** Returns whether the last application with these guards has started, and has not been shut down. */
    public boolean isServing() {
        return latest.running;
    }

    Audit audit() {
        return audit;
    }

    /** The server begins anew whenever a resource has come or gone. */
    @Override
    public boolean configure(FeatureContext context) {
        document.begin();
        var build = new Build();
        latest = build;
        context.register(build);
        context.register(new GuardRequirement.Marker(() -> active), 1);
        int priority = Priorities.USER - 10; // in this order, and before the filters of plugins
        for (var filter :
                List.of(new RequestLimits(), new EmptySegments(), new LocalhostAlias(proxy), new DeleteBodies())) {
            context.register(filter, priority++);
        }
        List.of(new BooleanConverter(), new UnknownRoutes(), new Envelope(), new JsonBodyWriter(), new FailureMapper())
                .forEach(context::register);
        context.register(new EarlyRefusals(audit));
        // After the other filters, which normalize the request.
        context.register(
                new OperationFilter(
                        routes,
                        callers,
                        proxy,
                        config,
                        path -> presence.isMissing(path, build.resourcePaths),
                        InjectionManagerProvider.getInjectionManager(context)),
                Integer.MAX_VALUE);
        return invocations.configure(context);
    }

    @Override
    public void configure(ResourceInfo resource, FeatureContext context) {
        var method = resource.getResourceMethod();
        Optional.ofNullable(resource.getResourceClass().getAnnotation(Path.class))
                .ifPresent(path -> latest.resourcePaths.add(path.value()));
        try {
            var declaration = ResourceDeclarations.of(method);
            context.register(new Guard(declaration, callers, proxy));
            if (!method.isAnnotationPresent(Unaudited.class)) {
                context.register(new Audit(audit.audit(), audit.each(), method.isAnnotationPresent(ReadOnly.class)));
            }
            document.add(resource.getResourceClass(), method, declaration);
        } catch (IllegalArgumentException e) {
            LOG.log(System.Logger.Level.ERROR, "route {0} is disabled: {1}", method, e.getMessage());
            context.register(new Closed());
        }
    }
}
