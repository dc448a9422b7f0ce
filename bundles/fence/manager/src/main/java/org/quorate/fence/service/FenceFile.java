package org.quorate.fence.service;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.quorate.fence.FenceRefusedException;
import org.quorate.fence.config.FenceConfig;
import org.quorate.fence.config.FenceConfigException;
import org.quorate.fence.config.Level;
import org.quorate.fence.config.Step;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeException;

/** {@code ha/fence.cfg}, and the passwords of its devices, which only root can read. */
final class FenceFile {
    static final String PATH = FenceConfig.PATH;

    /** Version of a file that is not there. */
    static final long MISSING = -1;

    private static final String SECRETS = "priv/fence";

    private final ClusterTree tree;
    private final StagedSecrets staged;

    FenceFile(ClusterTree tree) {
        this(tree, StagedSecrets.NONE);
    }

    /** Creates a view in which the staged secrets replace the stored ones. */
    FenceFile(ClusterTree tree, StagedSecrets staged) {
        this.tree = tree;
        this.staged = staged;
    }

    ClusterTree tree() {
        return tree;
    }

    /** Changes with the file; {@link #MISSING} if there is none. */
    long version() {
        try {
            return tree.entry(PATH).version();
        } catch (TreeException e) {
            return MISSING;
        }
    }

    /** The levels of each node that has one. */
    SortedMap<String, List<Level>> nodes() throws FenceRefusedException {
        try {
            return FenceConfig.parse(version() == MISSING ? "" : new String(tree.content(PATH), UTF_8))
                    .nodes();
        } catch (FenceConfigException e) {
            throw new FenceRefusedException(
                    PATH + ": " + e.getMessage() + "; the whole file is ignored until this is fixed");
        } catch (TreeException e) {
            throw new FenceRefusedException(PATH + " cannot be read: " + e.getMessage());
        }
    }

    /** Of one node. */
    List<Level> levels(String node) throws FenceRefusedException {
        var levels = nodes().get(node);
        if (levels == null) {
            throw new FenceRefusedException(
                    "no device can fence " + node + "; add 'connect DEVICE node=" + node + "' to " + PATH);
        }
        return levels;
    }

    /** Returns the path of a device's password file. The devices of one level share it. */
    static String passwordPath(String device) {
        return SECRETS + "/" + device.replaceFirst(":.*", "") + ".pw";
    }

    /** Returns the password that a device shares with its level; empty if there is none, or if the device has its own. */
    Optional<String> password(String device) {
        return secrets(device).containsKey("password") ? Optional.empty() : firstLine(passwordPath(device));
    }

    /** Adds the parameters that are stored as {@code priv/fence/DEVICE/PARAMETER.pw}. */
    Step withSecrets(Step step) {
        return step.with(secrets(step.device()));
    }

    /** Returns the path of the file that holds one secret parameter of a device. */
    static String secretPath(String device, String parameter) {
        return SECRETS + "/" + device + "/" + parameter + ".pw";
    }

    /** Returns the parameters that are stored as {@code priv/fence/DEVICE/PARAMETER.pw}. */
    Map<String, String> secrets(String device) {
        var directory = SECRETS + "/" + device;
        var paths = new TreeSet<>(staged.values().keySet());
        try {
            tree.list(tree.entry(directory).inode()).forEach(entry -> paths.add(directory + "/" + entry.name()));
        } catch (TreeException _) {
            // Most devices have no such directory.
        }
        var secrets = new TreeMap<String, String>();
        for (var path : paths) {
            if (path.startsWith(directory + "/") && path.endsWith(".pw")) {
                var parameter = path.substring(directory.length() + 1).replaceFirst("\\.pw$", "");
                firstLine(path).ifPresent(value -> secrets.put(parameter, value));
            }
        }
        return secrets;
    }

    private Optional<String> firstLine(String path) {
        if (staged.values().containsKey(path)) {
            return Optional.ofNullable(staged.values().get(path)).filter(value -> !value.isEmpty());
        }
        try {
            var text = new String(tree.content(path), UTF_8).replaceFirst("^\\uFEFF", "");
            return Optional.of(text.lines().findFirst().orElse(""));
        } catch (TreeException e) {
            return Optional.empty();
        }
    }
}
