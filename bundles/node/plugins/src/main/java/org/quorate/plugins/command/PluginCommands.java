package org.quorate.plugins.command;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.felix.service.command.CommandSession;
import org.apache.felix.service.command.Descriptor;
import org.apache.felix.service.command.Parameter;
import org.apache.felix.service.command.annotations.GogoCommand;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.component.annotations.ReferencePolicyOption;
import org.quorate.node.NodeIdentity;
import org.quorate.plugin.PluginException;
import org.quorate.plugin.PluginStatus;
import org.quorate.plugin.Plugins;
import org.quorate.plugins.local.LocalPlugins;
import org.quorate.spi.command.Audited;
import org.quorate.spi.command.CommandFailedException;
import org.quorate.spi.command.Required;
import org.quorate.spi.command.SessionVariables;
import org.quorate.spi.command.Table;

/** Manages the plugins of the cluster from the shell. */
@Component(service = PluginCommands.class)
@GogoCommand(
        scope = "plugin",
        function = {"install", "list", "rollback", "remove"})
public final class PluginCommands {
    /** Not empty, so that an empty argument is refused rather than ignored. */
    private static final String NO_DIGEST = "any";

    private interface Operation {
        void run(Plugins plugins, String user, Consumer<String> progress) throws PluginException, InterruptedException;
    }

    @Reference(
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC,
            policyOption = ReferencePolicyOption.GREEDY)
    private volatile @Nullable Plugins plugins;

    @Reference(
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC,
            policyOption = ReferencePolicyOption.GREEDY)
    private volatile @Nullable LocalPlugins local;

    @Reference(
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC,
            policyOption = ReferencePolicyOption.GREEDY)
    private volatile @Nullable NodeIdentity identity;

    /** Installs or replaces a plugin on all nodes. */
    @Descriptor("Installs or replaces a plugin on all nodes, one node at a time")
    @Audited
    public void install(
            CommandSession session,
            @Descriptor("the SHA-256 digest that the file must have")
                    @Parameter(names = "--sha256", absentValue = NO_DIGEST)
                    String sha256,
            @Descriptor("the path of the JAR file on this node") String file)
            throws CommandFailedException, InterruptedException {
        try (var jar = open(Path.of(file))) {
            var digest = Optional.of(sha256).filter(given -> !given.equals(NO_DIGEST));
            run(session, (service, user, progress) -> service.install(jar, digest, user, progress));
        } catch (IOException | InvalidPathException e) {
            throw new CommandFailedException("cannot read " + file + ": " + e);
        }
    }

    /** Lists the plugins; only those of this node while it lacks the ring or the file system. */
    @Descriptor("Lists the version and state of each plugin on each node")
    public List<PluginStatus> list() throws CommandFailedException {
        var cluster = plugins;
        if (cluster != null) {
            return cluster.list();
        }
        var node = Optional.ofNullable(identity).map(NodeIdentity::name).orElse("localhost");
        return Required.service(local, "plugin").list().stream()
                .map(plugin -> new PluginStatus(
                        plugin.name(),
                        node,
                        plugin.version(),
                        plugin.state(),
                        plugin.source(),
                        (plugin.detail().isEmpty() ? "" : plugin.detail() + "; ") + "other nodes are unknown"))
                .toList();
    }

    /** Undoes the last installation of a plugin. */
    @Descriptor("Returns all nodes to what they had before the last installation of a plugin")
    @Audited
    public void rollback(CommandSession session, @Descriptor("the symbolic name") String name)
            throws CommandFailedException, InterruptedException {
        run(session, (service, user, progress) -> service.rollback(name, user, progress));
    }

    /** Removes a plugin. */
    @Descriptor("Removes a plugin from all nodes, and restores the built-in bundle that it replaced")
    @Audited
    public void remove(CommandSession session, @Descriptor("the symbolic name") String name)
            throws CommandFailedException, InterruptedException {
        run(session, (service, user, progress) -> service.remove(name, user, progress));
    }

    private static InputStream open(Path file) throws CommandFailedException, IOException {
        if (!Files.isRegularFile(file)) {
            throw new CommandFailedException(
                    file.toAbsolutePath() + " is not a file on this node; check the path of the JAR file");
        }
        if (Files.size(file) > Plugins.MAX_JAR_BYTES) {
            throw new CommandFailedException(
                    file + " is larger than the maximum of " + (Plugins.MAX_JAR_BYTES >> 20) + " MiB");
        }
        return Files.newInputStream(file);
    }

    private void run(CommandSession session, Operation operation) throws CommandFailedException, InterruptedException {
        var console = session.getConsole();
        try {
            operation.run(
                    Required.service(plugins, "plugin"), String.valueOf(session.get(SessionVariables.USER)), line -> {
                        console.println(Table.printable(line));
                        console.flush();
                    });
        } catch (PluginException e) {
            throw new CommandFailedException(Table.printable(String.valueOf(e.getMessage())));
        }
    }
}
