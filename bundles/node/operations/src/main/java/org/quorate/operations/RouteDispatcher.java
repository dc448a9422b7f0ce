package org.quorate.operations;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.quorate.access.SecretMask;
import org.quorate.containment.PluginCalls;
import org.quorate.containment.PluginFaultException;
import org.quorate.containment.PluginFaults;
import org.quorate.input.Excerpt;
import org.quorate.operations.declaration.PathTemplate;
import org.quorate.operations.declaration.RouteBinding;
import org.quorate.operations.reply.OpenApi;
import org.quorate.operations.reply.ResultJson;
import org.quorate.spi.command.Table;
import org.quorate.spi.operation.OperationException;
import org.quorate.spi.operation.Subpaths;

/** Matches, authorizes, validates, calls and audits requests. Thread safe. */
@Component(service = RouteDispatcher.class)
public final class RouteDispatcher {
    private static final int OK = 200;
    private static final int MAX_RECORDED_CHARS = 200;

    /** A route and its provider. */
    public record Target(Provider provider, RouteBinding route) {}

    private record RouteTable(List<Provider> providers, List<Target> targets) {}

    private final Providers providers;
    private final AuditTrail audit;
    private final Runnable unwatch;
    private volatile RouteTable table = new RouteTable(List.of(), List.of());
    private volatile Supplier<Set<String>> serverPaths = Set::of;
    private volatile Consumer<OpenApi> serverRoutes = _ -> {};

    /** Creates the dispatcher. */
    @Activate
    public RouteDispatcher(@Reference Providers providers, @Reference AuditTrail audit) {
        this.providers = providers;
        this.audit = audit;
        // Otherwise the table keeps the classes of a removed plugin until the next request.
        unwatch = providers.watch(() -> table = new RouteTable(List.of(), List.of()));
    }

    @Deactivate
    void close() {
        unwatch.run();
    }

    /** Sets the paths that the server handles itself, so that index routes list them. */
    public void serverPaths(Supplier<Set<String>> paths) {
        serverPaths = paths;
    }

    /** Sets the code that describes the server's own routes. */
    public void serverRoutes(Consumer<OpenApi> description) {
        serverRoutes = description;
    }

    /** Returns the OpenAPI document of the operations and of the server's own routes. */
    public Map<String, Object> document() {
        var document = new OpenApi();
        targets().forEach(target -> document.add(target.route()));
        serverRoutes.accept(document);
        return document.content();
    }

    /** Returns all routes, in the order in which they are matched. */
    public List<Target> targets() {
        var current = providers.all();
        var known = table;
        if (!known.providers.equals(current)) {
            known = new RouteTable(
                    current,
                    current.stream()
                            .flatMap(provider ->
                                    provider.declarations().routes().stream().map(route -> new Target(provider, route)))
                            .sorted(Comparator.comparing((Target target) ->
                                            !target.provider.origin().builtIn())
                                    .thenComparing(target -> target.route.path(), PathTemplate.SPECIFIC_FIRST))
                            .toList());
            table = known;
        }
        return known.targets;
    }

    /** Returns the route of a request. */
    public Optional<Target> find(String method, List<String> path) {
        return targets().stream()
                .filter(target -> target.route.method().equals(method)
                        && target.route.path().match(path).isPresent())
                .findFirst()
                .filter(target -> target.provider.origin().builtIn() || !isServerPath(target, path));
    }

    private boolean isServerPath(Target target, List<String> path) {
        boolean taken = serverPaths.get().stream()
                .anyMatch(own -> PathTemplate.of(own).match(path).isPresent());
        if (taken) {
            PluginFaults.report(
                    target.provider.origin(),
                    "the route " + target.route
                            + " is not served, because a REST resource has its path; choose another one",
                    null);
        }
        return taken;
    }

    /** Explains why {@link #find} has not found a built-in route; empty for any other request. */
    public Optional<OperationException> absence(String method, List<String> path) {
        return OperationIndex.INSTALLED
                .routes(method)
                .filter(entry -> entry.path().match(path).isPresent())
                .findFirst()
                .map(entry -> OperationException.unavailable(entry.feature()));
    }

    /**
     * Handles a request, and returns a result for {@link ResultJson#API}, or the reply of another node.
     *
     * @throws OperationException if the request is refused
     */
    public @Nullable Object call(Target target, Request request, Request.Server server) throws InterruptedException {
        var binding = target.route.binding();
        var given = new TreeMap<>(request.parameters());
        given.putAll(target.route.path().match(request.path()).orElseThrow());
        int status = OperationException.Kind.FAILED.status();
        Optional<?> forwarded = Optional.empty();
        try {
            if (!(request.context().caller() instanceof Joiner
                    && binding.method().isAnnotationPresent(ByJoiner.class))) {
                binding.authorize(request.context().caller(), given);
            }
            binding.validate(given);
            forwarded = request.node().flatMap(server::forward);
            var result = forwarded.isPresent() ? forwarded.get() : invoke(target, request, given, server);
            status = OK;
            return result;
        } catch (OperationException e) {
            status = e.kind().status();
            throw e;
        } catch (RuntimeException e) {
            status = server.status(e);
            throw e;
        } finally {
            // The node that handles a request records it. Anonymous callers must not be able to fill the log.
            if (forwarded.isEmpty() && !binding.declaration().isForWorld()) {
                record(target.route, request, server, status);
            }
        }
    }

    private @Nullable Object invoke(
            Target target, Request request, Map<String, List<String>> given, Request.Server server)
            throws InterruptedException {
        var origin = target.provider.origin();
        Supplier<Subpaths> subpaths = () -> subpaths(target.route.path());
        if (origin.builtIn()) {
            return target.provider.call(target.route.binding(), request.context(), given, subpaths);
        }
        try {
            return PluginCalls.call(
                    origin,
                    target.route.toString(),
                    server.pluginTimeout(),
                    OperationException.class,
                    () -> ResultJson.API.tree(
                            target.provider.call(target.route.binding(), request.context(), given, subpaths)));
        } catch (PluginFaultException _) {
            throw new OperationException(
                    OperationException.Kind.FAILED, "plugin " + origin.name() + " failed; see the log of this node");
        }
    }

    private Subpaths subpaths(PathTemplate parent) {
        return new Subpaths(Stream.concat(
                        targets().stream().map(target -> target.route.path()),
                        serverPaths.get().stream().map(PathTemplate::of))
                .flatMap(path -> path.childOf(parent).stream())
                .distinct()
                .sorted()
                .toList());
    }

    private void record(RouteBinding route, Request request, Request.Server server, int status) {
        var binding = route.binding();
        var user = request.context().caller().getName();
        var action = request.method() + " " + String.join("/", request.path());
        if ((binding.isReadOnly() || route.method().equals("GET")) && !server.logsReads()) {
            audit.read(server.program(), user, action + ": " + status);
            return;
        }
        var details = new StringJoiner(" ", " (", ")").setEmptyValue("");
        var parameters = new TreeMap<>(request.parameters());
        route.path().match(request.path()).orElseThrow().keySet().forEach(parameters::remove);
        parameters.forEach((name, values) -> {
            if (status == OK || binding.declaration().parameters().containsKey(name)) {
                var value = String.join(",", values);
                details.add(
                        name + "=" + (binding.isRecorded(name, value, status == OK) ? quoted(value) : SecretMask.MASK));
            }
        });
        audit.completed(
                server.program(),
                user,
                action,
                status
                        + Table.printable(
                                server.sender().map(name -> " by " + name).orElse("") + details));
    }

    /** Quotes a value that could be mistaken for further parameters. */
    private static String quoted(String value) {
        var text = Excerpt.of(SecretMask.text(value), MAX_RECORDED_CHARS);
        return text.matches("[^\\s'()]*") ? text : "'" + text.replace("'", "''") + "'";
    }
}
