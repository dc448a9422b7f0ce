package org.quorate.shell.audit;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.felix.gogo.runtime.CommandProcessorImpl;
import org.apache.felix.gogo.runtime.CommandProxy;
import org.apache.felix.service.command.CommandProcessor;
import org.osgi.framework.AllServiceListener;
import org.osgi.framework.BundleContext;
import org.osgi.framework.Constants;
import org.osgi.framework.InvalidSyntaxException;
import org.osgi.framework.ServiceEvent;
import org.osgi.framework.ServiceReference;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.quorate.containment.PluginOrigin;
import org.quorate.operations.AuditTrail;
import org.quorate.shell.command.BundleSource;
import org.quorate.shell.guard.CommandService;
import org.quorate.shell.guard.GuardedCommand;
import org.quorate.shell.guard.GuardedCommands;

/**
 * Puts a {@link GuardedCommand} and an {@link AuditingProxy} in front of the commands of every bundle. For Gogo the proxy is a command of the same name with a higher
 * ranking.
 */
@Component(service = CommandAudit.class, immediate = true)
public final class CommandAudit {
    private static final String PROGRAM = "shell";

    /** All commands except the built-ins of the shell language. */
    private static final String COMMANDS =
            "(&(osgi.command.function=*)(osgi.command.scope=*)(!(osgi.command.scope=gogo)))";

    private final BundleContext context;
    private final CommandProcessorImpl processor;
    private final AllServiceListener listener = this::serviceChanged;
    private final Map<ServiceReference<?>, List<GuardedCommand>> proxies = new HashMap<>();

    private final AuditTrail audit;

    /** Creates the audit for all sessions of the processor. */
    @Activate
    public CommandAudit(BundleContext context, @Reference CommandProcessor processor, @Reference AuditTrail audit) {
        this.audit = audit;
        this.context = context;
        this.processor = (CommandProcessorImpl) processor;
    }

    @Activate
    void open() throws InvalidSyntaxException {
        context.addServiceListener(listener, COMMANDS);
        synchronized (this) {
            var existing = context.getAllServiceReferences(null, COMMANDS);
            if (existing != null) {
                Arrays.stream(existing).forEach(this::add);
            }
        }
    }

    @Deactivate
    synchronized void close() {
        context.removeServiceListener(listener);
        List.copyOf(proxies.keySet()).forEach(this::remove);
    }

    private synchronized void serviceChanged(ServiceEvent event) {
        if (event.getType() == ServiceEvent.REGISTERED || event.getType() == ServiceEvent.MODIFIED) {
            add(event.getServiceReference());
        } else {
            remove(event.getServiceReference());
        }
    }

    private void add(ServiceReference<?> service) {
        remove(service);
        var scope = String.valueOf(service.getProperty(CommandProcessor.COMMAND_SCOPE));
        int ranking = service.getProperty(Constants.SERVICE_RANKING) instanceof Integer given ? given : 0;
        var added = new ArrayList<GuardedCommand>();
        var bundle = service.getBundle();
        if (bundle == null) {
            return; // already unregistered
        }
        var origin = new PluginOrigin(
                String.valueOf(bundle.getSymbolicName()),
                bundle.getVersion().toString(),
                BundleSource.isBuiltIn(context, bundle));
        var target = new CommandService(origin, new CommandProxy(context, service, ""));
        for (var function : functions(service)) {
            var name = String.valueOf(function);
            var audited = new AuditingProxy(scope, name, new CommandProxy(context, service, name), this::record);
            var proxy = GuardedCommands.of(scope, name, audited, target);
            processor.addCommand(scope, proxy, name, (int) Math.min(ranking + 1L, Integer.MAX_VALUE));
            added.add(proxy);
        }
        proxies.put(service, added);
    }

    private static Collection<?> functions(ServiceReference<?> service) {
        return switch (service.getProperty(CommandProcessor.COMMAND_FUNCTION)) {
            case null -> List.of();
            case Object[] array -> Arrays.asList(array);
            case Collection<?> collection -> collection;
            case Object single -> List.of(single);
        };
    }

    private void remove(ServiceReference<?> service) {
        var removed = proxies.remove(service);
        if (removed != null) {
            removed.forEach(proxy -> processor.removeCommand(proxy.scope(), proxy.function(), proxy));
        }
    }

    private void record(String user, String action, String outcome) {
        audit.completed(PROGRAM, user, action, outcome);
    }
}
