package org.quorate.shell.command;

import org.apache.felix.service.command.CommandSession;
import org.apache.felix.service.command.Descriptor;
import org.apache.felix.service.command.annotations.GogoCommand;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.node.NodeHome;
import org.quorate.spi.command.Audited;
import org.quorate.spi.command.CommandFailedException;

/** Removes a plugin from the running framework. */
@Component(service = UninstallCommand.class)
@GogoCommand(scope = "bundle", function = "uninstall")
public final class UninstallCommand {
    private final BundleChanges changes;

    /** Called by the component runtime. */
    @Activate
    public UninstallCommand(BundleContext context, @Reference NodeHome home) {
        changes = new BundleChanges(context, home.deploy());
    }

    /** Deletes no file. */
    @Descriptor("Uninstalls a plugin on this node until the node restarts")
    @Audited
    public String uninstall(CommandSession session, @Descriptor("id or symbolic name") String bundle)
            throws CommandFailedException {
        return changes.uninstall(changes.removable(session, bundle));
    }
}
