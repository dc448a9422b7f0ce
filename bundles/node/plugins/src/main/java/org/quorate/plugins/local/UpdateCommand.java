package org.quorate.plugins.local;

import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Optional;
import org.apache.felix.service.command.Descriptor;
import org.apache.felix.service.command.annotations.GogoCommand;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.plugin.PluginException;
import org.quorate.spi.command.Audited;
import org.quorate.spi.command.CommandFailedException;

/** {@code bundle:update}. The other commands of this scope are in the shell's bundle. */
@Component(service = UpdateCommand.class)
@GogoCommand(scope = "bundle", function = "update")
public final class UpdateCommand {
    private static final System.Logger LOG = System.getLogger(UpdateCommand.class.getName());

    private final BundleContext context;
    private final PluginManager manager;

    /** Called by Declarative Services. */
    @Activate
    public UpdateCommand(BundleContext context, @Reference LocalPlugins plugins) {
        this.context = context;
        this.manager = (PluginManager) plugins;
    }

    /** Returns the bundle's row as in {@code bundle:list}. */
    @Descriptor("Reloads a bundle, and discards a JAR file that was given to this command")
    @Audited
    public UpdatedBundle update(@Descriptor("id or symbolic name") String bundle) throws CommandFailedException {
        var found = find(bundle);
        return change(found, deployer -> deployer.reload(found));
    }

    /** Returns the bundle's row as in {@code bundle:list}. */
    @Descriptor("Replaces a bundle on this node with a JAR file")
    @Audited
    public UpdatedBundle update(
            @Descriptor("id or symbolic name") String bundle, @Descriptor("absolute path of the JAR file") String file)
            throws CommandFailedException {
        var found = find(bundle);
        if (Bundles.isPart(found)) {
            throw new CommandFailedException(Bundles.name(found) + " is part of the product "
                    + Bundles.pluginName(found) + "; install another version of that product instead");
        }
        if (file.indexOf('\0') >= 0 || !Files.isReadable(Path.of(file))) {
            throw new CommandFailedException(
                    "bundle:update " + bundle + ": cannot read " + file + "; give the absolute path of the JAR file");
        }
        return change(found, deployer -> deployer.update(Bundles.name(found), Path.of(file)));
    }

    private UpdatedBundle change(Bundle bundle, PluginManager.Operation operation) throws CommandFailedException {
        var name = Bundles.name(bundle);
        try {
            manager.change(deployer -> {
                try {
                    operation.run(deployer);
                } catch (PluginException e) {
                    // The session ends before the result if the shell restarts with the bundle.
                    LOG.log(Level.WARNING, "the update of {0} failed: {1}", name, e.getMessage());
                    throw e;
                }
            });
        } catch (PluginException e) {
            throw new CommandFailedException("bundle:update " + name + ": " + e.getMessage());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new CommandFailedException("bundle:update " + name
                    + ": interrupted; the operation continues in the background, see 'quorate bundle list'");
        }
        return UpdatedBundle.of(matching(name).orElse(bundle));
    }

    private Bundle find(String text) throws CommandFailedException {
        var bundle = matching(text)
                .orElseThrow(() -> new CommandFailedException(
                        "no bundle has the id or symbolic name " + text + "; see 'quorate bundle list'"));
        if (bundle.getBundleId() == 0) {
            throw new CommandFailedException("bundle 0 is the framework itself; 'quorate node stop' stops the node");
        }
        return bundle;
    }

    private Optional<Bundle> matching(String text) {
        return Arrays.stream(context.getBundles())
                .filter(bundle ->
                        text.equals(Long.toString(bundle.getBundleId())) || text.equals(bundle.getSymbolicName()))
                .max(Comparator.comparing((Bundle bundle) -> !Bundles.isPart(bundle))
                        .thenComparing(bundle -> bundle.getState() == Bundle.ACTIVE));
    }
}
