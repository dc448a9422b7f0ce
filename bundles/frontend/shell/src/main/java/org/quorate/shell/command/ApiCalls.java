package org.quorate.shell.command;

import jakarta.json.Json;
import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import org.apache.felix.service.command.CommandSession;
import org.apache.felix.service.command.annotations.GogoCommand;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.quorate.access.Caller;
import org.quorate.access.RootCaller;
import org.quorate.access.UserConfig;
import org.quorate.input.LimitedInput;
import org.quorate.inventory.NodeDirectory;
import org.quorate.node.NodeIdentity;
import org.quorate.node.demand.NodeStart;
import org.quorate.operations.CommandDispatcher;
import org.quorate.operations.LocalCaller;
import org.quorate.operations.Request;
import org.quorate.operations.RouteDispatcher;
import org.quorate.operations.reply.ResultJson;
import org.quorate.spi.command.CommandFailedException;
import org.quorate.spi.command.SessionVariables;
import org.quorate.spi.operation.OperationContext;
import org.quorate.spi.operation.OperationException;
import org.quorate.spi.operation.StandardJson;
import org.quorate.tree.ClusterTree;

/**
 * Calls operations for {@code pvesh} and {@code pveum}. The call is a JSON object on standard input, because it can contain passwords. The
 * result is a JSON object, too. If it has the field {@code retry} or {@code https}, which gives the reason, nothing was called.
 */
@Component(service = ApiCalls.class)
@GogoCommand(
        scope = "quorate",
        function = {"__request", "__run"})
public final class ApiCalls {
    private static final int OK = 200;
    private static final int USAGE = 2;
    private static final String LOCALHOST = "localhost";
    private static final Map<String, String> RETRY =
            Map.of("retry", "it is starting, or its cluster file system is stopped");

    private final RouteDispatcher routes;
    private final CommandDispatcher commands;
    private final NodeIdentity self;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    private volatile @Nullable ClusterTree tree;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    private volatile @Nullable NodeDirectory directory;

    private record LocalServer(String program, Optional<String> sender) implements Request.Server {}

    private record CommandContext(Caller caller, InputStream input, List<String> warnings) implements OperationContext {
        @Override
        public boolean isCommand() {
            return true;
        }

        @Override
        public void warn(String line) {
            warnings.add(line);
        }
    }

    /** Creates the commands. */
    @Activate
    public ApiCalls(
            @Reference RouteDispatcher routes, @Reference CommandDispatcher commands, @Reference NodeIdentity self) {
        this.routes = routes;
        this.commands = commands;
        this.self = self;
    }

    /** Sends {@code method}, {@code path} and {@code parameters} to a route as {@code root@pam}. Returns {@code status} and {@code body}. */
    public String __request(CommandSession session) throws InterruptedException {
        var call = readCall();
        var parameters = new TreeMap<String, List<String>>();
        var given = call.getJsonObject("parameters");
        given.keySet().forEach(name -> parameters.put(name, List.of(given.getString(name))));
        var request =
                new Request(RootCaller::new, call.getString("method"), resolveAlias(strings(call, "path")), parameters);
        try {
            return ResultJson.API.text(isReady() ? dispatch(request, user(session)) : RETRY);
        } catch (OperationException e) {
            return ResultJson.API.text(Map.of(
                    "status",
                    e.kind().status(),
                    "body",
                    Map.of("message", String.valueOf(e.getMessage()), "errors", e.errors())));
        }
    }

    private Map<String, ?> dispatch(Request request, String user) throws InterruptedException {
        var other = request.node().filter(node -> !node.equals(self.name()));
        if (other.isPresent()) {
            return Map.of("https", "the request is for node " + other.get());
        }
        var route = request.method() + " /" + String.join("/", request.path());
        if (route.equals("GET /openapi")) {
            return Map.of("status", OK, "body", new StandardJson(routes.document()));
        }
        var target = routes.find(request.method(), request.path());
        if (target.isEmpty()) {
            routes.absence(request.method(), request.path()).ifPresent(absence -> {
                throw absence;
            });
            return Map.of("https", "no operation has the route " + route + " (see 'pvesh ls')");
        }
        if (target.get().route().binding().declaration().upload()) {
            throw new OperationException(
                    OperationException.Kind.INVALID,
                    "this route needs a file as its body, which pvesh cannot send; use an HTTP client,"
                            + " or a command such as 'quorate file put'");
        }
        var server = new LocalServer("rest", Optional.of(user).filter(name -> !name.equals(UserConfig.ROOT)));
        return Map.of(
                "status", OK, "body", Map.of("data", Optional.ofNullable(routes.call(target.get(), request, server))));
    }

    /** Runs {@code command} with {@code arguments} and {@code input}. Returns {@code warnings}, and {@code data} as a route would. */
    public String __run(CommandSession session) throws CommandFailedException, InterruptedException {
        var call = readCall();
        if (!isReady()) {
            return ResultJson.API.text(RETRY);
        }
        var input = new ByteArrayInputStream(call.getString("input").getBytes(StandardCharsets.UTF_8));
        var context = new CommandContext(new LocalCaller(user(session)), input, new ArrayList<>());
        var result =
                commands.run(context, call.getString("command"), strings(call, "arguments"), OptionalInt.of(USAGE));
        return ResultJson.API.text(Map.of("data", Optional.ofNullable(result), "warnings", context.warnings));
    }

    private boolean isReady() {
        return tree != null && !NodeStart.awaitsPlugins();
    }

    /** Replaces {@code /nodes/localhost} with this node, unless a node has that name. */
    private List<String> resolveAlias(List<String> path) {
        var nodes = directory;
        var resolved = new ArrayList<>(path);
        if (Request.nodeOf(path).equals(Optional.of(LOCALHOST))
                && (nodes == null || nodes.find(LOCALHOST).isEmpty())) {
            resolved.set(1, self.name());
        }
        return resolved;
    }

    private static String user(CommandSession session) {
        return Objects.toString(session.get(SessionVariables.USER), UserConfig.ROOT);
    }

    /** Leaves standard input open, because it belongs to the session. */
    private static JsonObject readCall() {
        return Json.createReader(new InputStreamReader(new LimitedInput(System.in), StandardCharsets.UTF_8))
                .readObject();
    }

    private static List<String> strings(JsonObject call, String name) {
        return call.getJsonArray(name).getValuesAs(JsonString::getString);
    }
}
