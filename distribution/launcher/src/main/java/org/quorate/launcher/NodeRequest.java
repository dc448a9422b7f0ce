package org.quorate.launcher;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.node.runtime.feature.FeatureException;
import org.quorate.node.runtime.feature.FeatureSelection;

/**
 * The options of {@code quorate node}, before they are compared with the contents of the home directory.
 *
 * @param rest {@code [ADDRESS:]PORT} of the REST API
 * @param ssh {@code [ADDRESS:]PORT} of the SSH shell
 * @param metrics {@code [ADDRESS:]PORT} of the metrics and health endpoints
 * @param engine one of {@link #ENGINES}; by default it depends on whether the node has a configuration
 * @param safeMode whether the node runs only the bundles of the distribution
 * @param features the names in {@code --features}
 */
public record NodeRequest(
        Path home,
        Optional<Path> config,
        Optional<String> name,
        Optional<Path> mount,
        Optional<String> rest,
        Optional<String> ssh,
        Optional<String> metrics,
        Optional<String> engine,
        boolean safeMode,
        DropIn dropIn,
        List<String> features) {
    /** The engine that runs Totem in this process. */
    public static final String TOTEM = "totem";

    /** The engine of a node without a cluster. */
    public static final String LOCAL = "local";

    /** The names of all engines. */
    public static final List<String> ENGINES = List.of(TOTEM, "corosync", LOCAL);

    /** Replaces {@code default} with the features that do not duplicate a part of Proxmox VE. */
    private List<String> proxmoxFeatures() {
        var names = new ArrayList<>(features);
        if (names.removeIf(FeatureSelection.DEFAULT::equals)) {
            names.addAll(List.of("events", "health", "history", "netcheck", "plugins", "tasks"));
            rest.or(() -> ssh).ifPresent(_ -> names.add("ldap"));
            rest.ifPresent(_ -> names.add("console"));
        }
        return names;
    }

    /** Returns the features that the options and the home directory select. */
    FeatureSelection selectFeatures(Path distribution) throws StartException {
        var options = new ArrayList<String>();
        rest.ifPresent(_ -> options.add("rest"));
        ssh.ifPresent(_ -> options.add("ssh"));
        metrics.ifPresent(_ -> options.add("metrics"));
        if (dropIn.ipc()) {
            options.add("ipc");
        }
        if (dropIn.passive()) {
            options.add("passive");
        }
        try {
            return FeatureSelection.read(distribution, home, dropIn.proxmox() ? proxmoxFeatures() : features, options);
        } catch (FeatureException e) {
            throw new StartException(
                    StartException.CONFIGURATION,
                    String.valueOf(e.getMessage()).lines().toList());
        }
    }
}
