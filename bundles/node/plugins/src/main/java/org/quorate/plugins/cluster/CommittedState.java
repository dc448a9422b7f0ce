package org.quorate.plugins.cluster;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.quorate.plugin.PluginException;
import org.quorate.plugins.rollout.Change;
import org.quorate.plugins.rollout.Entry;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeError;
import org.quorate.tree.TreeException;
import org.quorate.tree.TreeWatch;

/** Reads and writes the plugins that every node must run. Thread safe. */
final class CommittedState {
    static final String PATH = "priv/plugins.json";

    private final ClusterTree tree;

    CommittedState(ClusterTree tree) {
        this.tree = tree;
    }

    void sync() throws TreeException, InterruptedException {
        ClusterTree.await(tree.sync());
    }

    TreeWatch watch(Runnable onChange) {
        return tree.watch(PATH, onChange);
    }

    /** Reads the local replica. */
    Map<String, Entry> read() throws PluginException {
        try {
            return parse(tree.content(PATH));
        } catch (TreeException e) {
            if (e.error() == TreeError.ENOENT) {
                return Map.of();
            }
            throw new PluginException("cannot read " + PATH + ": " + e.getMessage());
        }
    }

    /** Applies a change, unless the plugin's entry is no longer the one that the change started from. */
    void commit(Change change) throws PluginException, TreeException, InterruptedException {
        var _ = tree.update(PATH, content -> {
            var committed = new HashMap<>(parse(content));
            if (!Optional.ofNullable(committed.remove(change.name())).equals(change.before())) {
                throw new PluginException(PATH + " was changed during the rollout");
            }
            change.after().ifPresent(entry -> committed.put(change.name(), entry));
            return JsonFormat.encode(committed);
        });
    }

    private static Map<String, Entry> parse(byte[] content) throws PluginException {
        try {
            return JsonFormat.committed(content);
        } catch (IllegalArgumentException e) {
            throw new PluginException(
                    PATH + " is invalid: " + e.getMessage() + "; restore it with 'quorate tree restore'");
        }
    }
}
