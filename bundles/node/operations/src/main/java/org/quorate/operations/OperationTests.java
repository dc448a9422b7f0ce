package org.quorate.operations;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.access.Caller;
import org.quorate.containment.PluginCalls;
import org.quorate.gate.FunctionTests;
import org.quorate.node.NodeIdentity;
import org.quorate.operations.declaration.Binding;
import org.quorate.spi.operation.OperationContext;
import org.quorate.spi.operation.OperationException;
import org.quorate.spi.operation.Subpaths;

/** Calls the GET routes of the changed bundles, and the read-only commands of changed plugins, as far as they need no parameter. */
@Component
public final class OperationTests implements FunctionTests {
    /** Longer than the gate waits, which then interrupts the call. */
    private static final Duration TIMEOUT = Duration.ofHours(1);

    private record Context(Caller caller, boolean isCommand) implements OperationContext {}

    private final Providers providers;
    private final String self;

    /** Called by the component runtime. */
    @Activate
    public OperationTests(@Reference Providers providers, @Reference NodeIdentity identity) {
        this.providers = providers;
        this.self = identity.name();
    }

    @Override
    public void run(Round round) {
        for (var provider : providers.all()) {
            if (round.changes(provider.origin().name())) {
                var declared = provider.declarations();
                declared.routes().stream()
                        .filter(route -> route.method().equals("GET"))
                        .forEach(route ->
                                round.probe("the route " + route, () -> call(provider, route.binding(), false)));
                // Some built-in commands run until they are interrupted.
                declared.commands().stream()
                        .filter(command -> !provider.origin().builtIn()
                                && command.binding().isReadOnly())
                        .filter(command -> declared.routes().stream()
                                .noneMatch(route -> route.binding()
                                        .method()
                                        .equals(command.binding().method())))
                        .forEach(command -> round.probe(
                                "the command "
                                        + String.join(" ", command.syntax().words()),
                                () -> call(provider, command.binding(), true)));
            }
        }
    }

    private Optional<String> call(Provider provider, Binding binding, boolean isCommand) throws Exception {
        var node = binding.declaration().parameters().get("node");
        Map<String, List<String>> given = node != null && !node.optional() ? Map.of("node", List.of(self)) : Map.of();
        var errors = binding.declaration().errors(given);
        if (!errors.isEmpty()) {
            return Optional.of("it needs the parameter " + String.join(", ", errors.keySet()));
        }
        var context = new Context(new LocalCaller("root@pam"), isCommand);
        PluginCalls.call(provider.origin(), binding.method().getName(), TIMEOUT, OperationException.class, () -> {
            var _ = provider.call(binding, context, given, () -> new Subpaths(List.of()));
            return true;
        });
        return Optional.empty();
    }
}
