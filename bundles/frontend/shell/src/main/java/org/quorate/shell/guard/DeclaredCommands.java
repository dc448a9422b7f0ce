package org.quorate.shell.guard;

import java.util.HashMap;
import java.util.Map;
import org.apache.felix.gogo.runtime.CommandProcessorImpl;
import org.apache.felix.gogo.runtime.CommandProxy;
import org.apache.felix.service.command.CommandProcessor;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.quorate.containment.PluginOrigin;
import org.quorate.operations.CommandDispatcher;
import org.quorate.operations.Providers;

/** Registers the commands of all operations with Gogo. */
@Component(service = DeclaredCommands.class, immediate = true)
public final class DeclaredCommands {
    private final CommandProcessorImpl processor;
    private final CommandDispatcher dispatcher;
    private final Map<Map.Entry<String, PluginOrigin>, GuardedCommand> registered = new HashMap<>();
    private final Runnable unwatch;
    private boolean closed;

    /** Registers the current commands, and follows their changes. */
    @Activate
    public DeclaredCommands(
            @Reference CommandProcessor processor,
            @Reference Providers providers,
            @Reference CommandDispatcher dispatcher) {
        this.processor = (CommandProcessorImpl) processor;
        this.dispatcher = dispatcher;
        unwatch = providers.watch(this::update);
    }

    @Deactivate
    synchronized void close() {
        unwatch.run();
        closed = true;
        update();
    }

    private synchronized void update() {
        var wanted = (closed ? Map.<String, PluginOrigin>of() : dispatcher.names()).entrySet();
        registered.forEach((key, command) -> {
            if (!wanted.contains(key)) {
                processor.removeCommand(command.scope(), command.function(), command);
            }
        });
        registered.keySet().retainAll(wanted);
        wanted.forEach(
                key -> registered.computeIfAbsent(Map.Entry.copyOf(key), _ -> add(key.getKey(), key.getValue())));
    }

    private GuardedCommand add(String name, PluginOrigin origin) {
        var words = name.split(":", 2);
        var proxy = new CommandProxy(new DeclaredCommand(dispatcher, name), words[1]);
        var command = GuardedCommands.of(words[0], words[1], proxy, new CommandService(origin, proxy));
        processor.addCommand(words[0], command, words[1], 0);
        return command;
    }
}
