package org.quorate.shell.command;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import org.apache.felix.service.command.Descriptor;
import org.apache.felix.service.command.annotations.GogoCommand;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.BundleException;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.quorate.shell.result.BundleState;
import org.quorate.spi.command.Audited;
import org.quorate.spi.command.CommandFailedException;

/** The bundles of the node. Plugins come and go through the folder {@code deploy}; these commands are for the rest. */
@Component(service = BundleCommands.class)
@GogoCommand(
        scope = "bundle",
        function = {"list", "start", "stop"})
public final class BundleCommands {
    private final BundleContext context;

    /** Looks at the framework it is in. */
    @Activate
    public BundleCommands(BundleContext context) {
        this.context = context;
    }

    /** Ordered by id. */
    @Descriptor("Lists the bundles and their states")
    public List<BundleState> list() {
        return Arrays.stream(context.getBundles()).map(BundleCommands::state).toList();
    }

    /** Does nothing if it is active. */
    @Descriptor("Starts a bundle")
    @Audited
    public BundleState start(@Descriptor("id or symbolic name") String bundle) throws CommandFailedException {
        return change(bundle, "start", Bundle::start);
    }

    /** Does nothing if it is not active. */
    @Descriptor("Stops a bundle")
    @Audited
    public BundleState stop(@Descriptor("id or symbolic name") String bundle) throws CommandFailedException {
        return change(bundle, "stop", Bundle::stop);
    }

    private interface Change {
        void apply(Bundle bundle) throws BundleException;
    }

    private BundleState change(String text, String verb, Change change) throws CommandFailedException {
        Bundle bundle = BundleNames.find(context, text);
        if (bundle.getBundleId() == 0) {
            throw new CommandFailedException("bundle 0 is the framework itself; node:stop stops the node");
        }
        var task = new FutureTask<>(() -> {
            change.apply(bundle);
            return state(bundle);
        });
        // Gogo gives the session what its thread, and each that comes of it, prints. What bundles print is for the log.
        // And a session ends with the bundle of the shell, whose stop has to go on.
        Thread.ofPlatform()
                .name("quorate-bundle-" + verb)
                .inheritInheritableThreadLocals(false)
                .start(task);
        var what = "bundle:" + verb + " " + bundle.getSymbolicName() + ": ";
        try {
            return task.get();
        } catch (ExecutionException e) {
            var cause = Objects.requireNonNullElse(e.getCause(), e);
            if (cause instanceof RuntimeException unchecked) {
                throw unchecked;
            }
            throw new CommandFailedException(
                    what + firstLine(String.valueOf(cause.getMessage())) + "; see the node's log for details");
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new CommandFailedException(
                    what + "interrupted; the operation continues in the background, see bundle:list");
        }
    }

    private static BundleState state(Bundle bundle) {
        String state = switch (bundle.getState()) {
            case Bundle.UNINSTALLED -> "UNINSTALLED";
            case Bundle.INSTALLED -> "INSTALLED";
            case Bundle.RESOLVED -> "RESOLVED";
            case Bundle.STARTING -> "STARTING";
            case Bundle.STOPPING -> "STOPPING";
            case Bundle.ACTIVE -> "ACTIVE";
            default -> "state " + bundle.getState();
        };
        return new BundleState(
                bundle.getBundleId(), state, bundle.getVersion().toString(), String.valueOf(bundle.getSymbolicName()));
    }

    private static String firstLine(String message) {
        return message.lines().findFirst().orElse("");
    }
}
