package org.quorate.config.replicated;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.Optional;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.config.ActiveConfiguration;
import org.quorate.config.ClusterConfig;
import org.quorate.config.ConfigurationException;
import org.quorate.config.Problem;
import org.quorate.node.NodeHome;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeException;

/** Compares this node's {@code corosync.conf} with the replicated one. Thread safe. */
@Component(service = Splits.class)
public final class Splits {
    private final ClusterTree tree;
    private final ActiveConfiguration configuration;
    private final NodeHome home;

    /** Called by the component runtime. */
    @Activate
    public Splits(@Reference ClusterTree tree, @Reference ActiveConfiguration configuration, @Reference NodeHome home) {
        this.tree = tree;
        this.configuration = configuration;
        this.home = home;
    }

    /** As {@link org.quorate.config.SharedConfiguration#split}. */
    Optional<Problem> find() {
        // A change travels in the opposite order of these reads, so one that is under way looks like a newer replicated
        // file.
        var active = configuration.cluster();
        String local;
        ClusterConfig shared;
        try {
            local = new String(Files.readAllBytes(home.configFile()), StandardCharsets.UTF_8);
            byte[] content = tree.content(SharedFile.FILE);
            shared = ClusterConfig.parse(new String(content, StandardCharsets.UTF_8), SharedFile.FILE);
        } catch (IOException | TreeException | ConfigurationException _) {
            return Optional.empty(); // a file is missing, or the replicated one is reported as refused
        }
        boolean ahead = active.isNewerThan(shared);
        if (shared.isNewerThan(active)
                || (!ahead && local.equals(shared.document().text()))
                || !isCurrent(tree)) {
            return Optional.empty();
        }
        var version = Long.toUnsignedString(active.configVersion());
        return Optional.of(new Problem(
                home.configFile().toString(),
                0,
                "",
                "",
                ahead
                        ? "has config_version " + version + ", but the replicated corosync.conf has "
                                + Long.toUnsignedString(shared.configVersion())
                                + ", so this node ignores that file and its edits"
                        : "differs from the replicated corosync.conf, although this node uses its config_version "
                                + version,
                remedy(active.configVersion())));
    }

    /** Returns the steps that give all nodes one file, if none of them has a higher version than this. */
    static String remedy(long highestVersion) {
        return "copy the file that you want to keep, set its config_version to at least "
                + Long.toUnsignedString(highestVersion + 1) + ", and run 'quorate config apply FILE'";
    }

    /** Returns false while this node's copy may be older than that of the cluster. */
    static boolean isCurrent(ClusterTree tree) {
        var status = tree.status();
        return status.quorate() && status.phase().equals("synced");
    }
}
