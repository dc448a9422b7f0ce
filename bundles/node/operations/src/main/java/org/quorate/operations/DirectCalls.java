package org.quorate.operations;

import com.google.gson.GsonBuilder;
import com.google.gson.ToNumberPolicy;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.access.Caller;
import org.quorate.access.RootCaller;
import org.quorate.operations.declaration.PathTemplate;
import org.quorate.operations.reply.ResultJson;
import org.quorate.spi.command.CommandFailedException;
import org.quorate.spi.operation.OperationContext;
import org.quorate.spi.operation.OperationProvider;

/** Calls providers through their bindings without a node, as the tests of a feature do. */
public final class DirectCalls {
    final AuditTrail audit = new AuditTrail();
    private final List<String> warnings = new ArrayList<>();
    private final RouteDispatcher routes;
    private final CommandDispatcher commands;

    /** Reads the declarations, and throws if one is invalid. */
    public DirectCalls(OperationProvider... services) {
        var providers = Providers.of(services);
        routes = new RouteDispatcher(providers, audit);
        commands = new CommandDispatcher(providers, audit);
    }

    /** Sends a request such as {@code PUT /cluster/options} with {@code NAME=VALUE} parameters, and returns maps, lists and scalars. */
    public @Nullable Object request(Caller caller, String route, String... parameters) throws InterruptedException {
        var parts = route.split(" ", 2);
        var given = Stream.of(parameters)
                .map(pair -> pair.split("=", 2))
                .collect(Collectors.groupingBy(
                        pair -> pair[0], Collectors.mapping(pair -> pair[1], Collectors.toList())));
        var request = new Request(() -> caller, parts[0], PathTemplate.split(parts[1]), given);
        var result = routes.call(
                routes.find(request.method(), request.path())
                        .orElseThrow(() -> new IllegalArgumentException("no route for " + route)),
                request,
                () -> "direct");
        return new GsonBuilder()
                .setObjectToNumberStrategy(ToNumberPolicy.LONG_OR_DOUBLE)
                .create()
                .fromJson(ResultJson.STANDARD.tree(result), Object.class);
    }

    /** Returns the warnings of all commands so far. */
    public List<String> warnings() {
        return List.copyOf(warnings);
    }

    /** Runs a noun, a verb and their arguments as {@code root@pam}. */
    public @Nullable Object command(String... line) throws CommandFailedException, InterruptedException {
        record AsRoot(Caller caller, boolean isCommand, List<String> warnings) implements OperationContext {
            @Override
            public void warn(String message) {
                warnings.add(message);
            }
        }
        return commands.run(
                new AsRoot(new RootCaller(), true, warnings),
                line[0] + ":" + line[1],
                List.of(line).subList(2, line.length));
    }
}
