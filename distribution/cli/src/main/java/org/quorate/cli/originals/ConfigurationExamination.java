package org.quorate.cli.originals;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.quorate.config.AuthKey;
import org.quorate.config.ClusterConfig;
import org.quorate.config.ClusterMembers;
import org.quorate.config.ConfigurationException;
import org.quorate.config.LocalAddresses;
import org.quorate.config.NameResolver;
import org.quorate.config.NodeEntry;
import org.quorate.health.Severity;

/** Examines {@code corosync.conf} and the cluster key. Their errors are warnings, because a running corosync does not depend on them. */
record ConfigurationExamination(Path file, Findings findings) {
    private static final String CHECK = "configuration";

    /** Returns the configuration if it is valid. */
    Optional<ClusterConfig> load() {
        if (isClosed(file)) {
            findings.addNeedsRoot(CHECK, file.toString());
            return Optional.empty();
        }
        try {
            var config = ClusterConfig.load(file);
            config.warnings().forEach(this::warn);
            key(config);
            return Optional.of(config);
        } catch (ConfigurationException e) {
            warn(e);
            return Optional.empty();
        }
    }

    private void key(ClusterConfig config) {
        var keyfile = file.resolveSibling(config.totem().options().getOrDefault("keyfile", "authkey"));
        try {
            AuthKey.read(config, file).ifPresent(key -> {
                key.warning().ifPresent(this::warn);
                key.clear();
            });
        } catch (ConfigurationException e) {
            if (isClosed(keyfile)) {
                findings.addNeedsRoot(CHECK, keyfile.toString());
            } else {
                warn(e);
            }
        }
    }

    /** Resolves the nodes' addresses. Finds this host by the ID that corosync uses, or else by its addresses. */
    Optional<ClusterMembers> members(ClusterConfig config, Optional<Integer> localId) {
        var name = localId.flatMap(id -> config.nodes().stream()
                        .filter(node -> node.nodeId() == id)
                        .findFirst())
                .map(NodeEntry::name);
        try {
            return Optional.of(
                    ClusterMembers.resolve(config, name, NameResolver.system(), LocalAddresses.system(), _ -> true));
        } catch (ConfigurationException e) {
            warn(e);
            return Optional.empty();
        }
    }

    /** Returns whether a file may exist, but this user cannot read it. */
    static boolean isClosed(Path file) {
        return !Files.isReadable(file) && !Files.notExists(file);
    }

    private void warn(ConfigurationException e) {
        e.problems().forEach(problem -> warn(problem.toString()));
    }

    private void warn(String text) {
        findings.addText(CHECK, Severity.WARNING, "", text, "edit corosync.conf, and increase config_version");
    }
}
