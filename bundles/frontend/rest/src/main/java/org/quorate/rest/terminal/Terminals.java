package org.quorate.rest.terminal;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.component.annotations.ReferencePolicyOption;
import org.osgi.service.metatype.annotations.Designate;
import org.quorate.access.AccessControl;
import org.quorate.access.AuditLog;
import org.quorate.access.Caller;
import org.quorate.rest.response.ApiException;
import org.quorate.spi.operation.OperationException;
import org.quorate.terminal.Consoles;
import org.quorate.terminal.ShellPrompts;
import org.quorate.threads.DelayedTask;
import org.quorate.threads.Supervised;

/** Opens each kind of terminal. The component is immediate, so that sessions outlast a restart of the whiteboard. */
@Component(service = Terminals.class, immediate = true, configurationPid = TerminalSettings.PID)
@Designate(ocd = TerminalSettings.class)
public final class Terminals {
    private static final int FORBIDDEN = 403;
    private static final int UNAVAILABLE = 503;
    private static final String EXITED = "the shell has exited";

    private final TerminalSettings settings;
    private final Sessions sessions;
    private final ScheduledExecutorService timer =
            Supervised.executor(Thread.ofVirtual().name("quorate-terminals").factory());
    private final DelayedTask nextSweep = new DelayedTask(timer, Duration.ofSeconds(1), this::sweep);

    @Reference(
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC,
            policyOption = ReferencePolicyOption.GREEDY)
    volatile @Nullable ShellPrompts prompts;

    /** Creates the service, which checks its sessions every second while it has any. */
    @Activate
    public Terminals(@Reference AccessControl access, @Reference AuditLog audit, TerminalSettings settings) {
        this.settings = settings;
        var idleTimeout = Duration.ofMinutes(Math.max(1, settings.idle_minutes()));
        sessions = new Sessions(access::revalidate, audit, idleTimeout, System::nanoTime);
    }

    @Deactivate
    void close() {
        timer.shutdownNow();
        sessions.close();
    }

    Sessions sessions() {
        return sessions;
    }

    String openShell(Caller caller, String node, int columns, int rows) {
        if (!caller.isRootEquivalent()) {
            throw OperationException.forbidden("Permissions.Modify on /, because the shell can run any program");
        }
        var name = "the Quorate shell";
        requireEnabled(settings.shell(), name, "shell");
        var service = prompts;
        if (service == null) {
            throw new ApiException(UNAVAILABLE, name + " needs the bundle org.quorate.shell; start it on this node");
        }
        var admits = has("Sys.Console", "/nodes/" + node).and(Caller::isRootEquivalent);
        return open(
                caller,
                new Target(
                        name, EXITED, admits, Optional.empty(), () -> service.open(caller.getName(), columns, rows)));
    }

    String openSystemShell(Caller caller, int columns, int rows) {
        var name = "the system shell";
        requireEnabled(settings.system_shell(), name, "system.shell");
        Target.Connector login = () -> PseudoTerminal.start(PseudoTerminal.LOGIN_SHELL, columns, rows);
        return open(caller, new Target(name, EXITED, Caller::isRoot, Optional.empty(), login));
    }

    /** Opens a console. {@code kind} is {@code VM} or {@code container}. */
    String openGuest(Caller caller, String kind, long vmid, Consoles.Endpoint console, int columns, int rows) {
        var guest = kind + " " + vmid;
        var name = "the console of " + guest;
        var admits = has("VM.Console", "/vms/" + vmid);
        var gone = guest + " has stopped or moved to another node";
        var target = switch (console) {
            case Consoles.Socket(var path) ->
                new Target(name, gone, admits, Optional.of(path), () -> SerialPort.connect(path));
            case Consoles.Program(var command) ->
                new Target(
                        name,
                        "the console has exited, or " + gone,
                        admits,
                        Optional.empty(),
                        () -> PseudoTerminal.start(command, columns, rows));
        };
        return open(caller, target);
    }

    private String open(Caller caller, Target target) {
        try {
            return sessions.open(caller, target);
        } finally {
            nextSweep.request();
        }
    }

    private void sweep() {
        sessions.sweep();
        if (!sessions.isEmpty()) {
            nextSweep.request();
        }
    }

    private static Predicate<Caller> has(String privilege, String path) {
        return caller -> caller.isRoot() || caller.may(privilege, path);
    }

    private static void requireEnabled(boolean enabled, String name, String key) {
        if (!enabled) {
            throw new ApiException(
                    FORBIDDEN,
                    name + " is disabled on this node; to enable it, set " + key + " of " + TerminalSettings.PID
                            + " to true");
        }
    }
}
