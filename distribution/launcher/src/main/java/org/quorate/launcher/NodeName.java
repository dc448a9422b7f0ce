package org.quorate.launcher;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.quorate.config.ClusterMembers;
import org.quorate.config.ConfigurationException;
import org.quorate.config.CorosyncConf;
import org.quorate.config.FormerNames;
import org.quorate.input.IoErrors;
import org.quorate.node.lifecycle.NodeLifecycle;
import org.quorate.support.DurableFiles;
import org.quorate.support.HostName;

/** Gives a node and its machine the name that {@code quorate cluster rename} has put into {@code corosync.conf}. */
record NodeName(HomeDirectories home) {
    /**
     * Has an outdated {@code --name} and the node's present name, one per line. The option is fixed for the life of a process, and may be in
     * a script. The configuration alone is not enough, because another node can take the old name, and this one can leave the cluster.
     */
    private Path file() {
        return home.root().resolve("state/node-name");
    }

    private List<String> stored() {
        try {
            var lines = Files.readAllLines(file());
            return lines.size() == 2 ? lines : List.of();
        } catch (IOException _) {
            return List.of(); // the node was not renamed, or the configuration still has its former name
        }
    }

    /** Returns the name that the option stands for. */
    Optional<String> resolve(Optional<String> option) {
        var stored = stored();
        return option.map(name -> !stored.isEmpty() && stored.getFirst().equals(name) ? stored.getLast() : name);
    }

    /**
     * Returns the options with the node's name in the configuration. The home must be locked.
     *
     * @param option the name as it was given to this process
     * @param members empty if the node starts without a ring
     */
    NodeOptions adopt(
            Optional<String> option, NodeOptions options, Optional<ClusterMembers> members, Consumer<String> report)
            throws IOException {
        var names = formerNames(options);
        var self = members.map(all -> all.local().name())
                .or(() -> options.name().map(names::current))
                .orElse("");
        var former = names.ofNode(self);
        if (former.isEmpty()) {
            remember(option, options.name(), report);
            return options;
        }
        // The rename bundle ends this once it has found the node's files under the present name.
        NodeLifecycle.current().setRenaming(members.isPresent());
        remember(option, Optional.of(self), report);
        if (HostName.isManagedBy(home.root())) {
            renameHost(former, FormerNames.withoutDomain(self), report);
        }
        return options.name().isPresent() ? options.withName(self) : options;
    }

    private static FormerNames formerNames(NodeOptions options) {
        try {
            return options.alone() ? FormerNames.NONE : FormerNames.of(CorosyncConf.read(options.config()));
        } catch (ConfigurationException _) {
            return FormerNames.NONE; // the node runs without a ring, and reports the file
        }
    }

    private void remember(Optional<String> option, Optional<String> name, Consumer<String> report) throws IOException {
        if (option.isEmpty() || option.equals(name)) {
            DurableFiles.delete(file());
            return;
        }
        var lines = List.of(option.get(), name.orElseThrow());
        if (!lines.equals(stored())) {
            DurableFiles.createDirectories(FileTrees.parent(file()));
            DurableFiles.writeLines(file(), lines);
        }
        report.accept("node " + option.get() + " was renamed to " + name.get()
                + "; if you set --name or QUORATE_NAME, update it");
    }

    /** A failure must not keep the node from its cluster. The next start tries again. */
    private static void renameHost(List<String> former, String self, Consumer<String> report) {
        try {
            for (var name : former) {
                HostName.adopt(name, self);
            }
        } catch (IOException e) {
            report.accept("the host name cannot be changed to " + self + ": " + IoErrors.describe(e)
                    + "; change it in /etc/hosts and /etc/hostname, and run 'hostname " + self + "'");
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
