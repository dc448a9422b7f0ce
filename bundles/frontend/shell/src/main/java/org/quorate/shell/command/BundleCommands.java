package org.quorate.shell.command;

import java.util.Arrays;
import java.util.List;
import org.apache.felix.service.command.CommandSession;
import org.apache.felix.service.command.Descriptor;
import org.apache.felix.service.command.annotations.GogoCommand;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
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
        var found = BundleChanges.find(context, bundle);
        return change(found, "start", () -> BundleChanges.start(context, found, 0));
    }

    /** Does nothing if it is not active. */
    @Descriptor("Stops a bundle")
    @Audited
    public BundleState stop(CommandSession session, @Descriptor("id or symbolic name") String bundle)
            throws CommandFailedException {
        var found = BundleChanges.stoppable(session, context, bundle);
        return change(found, "stop", found::stop);
    }

    /** Stops a bundle for another command, which has its own checks. */
    BundleState stop(String bundle) throws CommandFailedException {
        var found = BundleChanges.find(context, bundle);
        return change(found, "stop", found::stop);
    }

    private static BundleState change(Bundle bundle, String verb, BundleChanges.Change change)
            throws CommandFailedException {
        BundleChanges.perform(verb + " " + bundle.getSymbolicName(), change);
        return state(bundle);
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
}
