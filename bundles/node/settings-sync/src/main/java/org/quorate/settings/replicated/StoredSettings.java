package org.quorate.settings.replicated;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeException;

/** Reads and writes the two files of one PID and scope. */
record StoredSettings(ClusterTree tree, Scope scope, String pid) {
    private static final Duration LOCK_TIMEOUT = Duration.ofSeconds(10);

    /** Replaces the files with each of the states that the plan returns, under a cluster lock. */
    void update(Function<SettingsChange.Stored, List<SettingsChange.Stored>> plan, boolean keepEmpty)
            throws BadSettingsException, TreeException, InterruptedException {
        try (var _ = tree.lock("plugin-settings", LOCK_TIMEOUT)) {
            ClusterTree.await(tree.sync());
            var current = read();
            for (var next : plan.apply(current)) {
                if (!next.hidden().equals(current.hidden())) {
                    write(scope.privateDirectory(), next.hidden(), keepEmpty);
                }
                if (!next.open().equals(current.open())) {
                    write(scope.publicDirectory(), next.open(), false);
                }
                current = next;
            }
            if (current.hidden().isEmpty()) {
                write(scope.privateDirectory(), current.hidden(), keepEmpty);
            }
            if (current.open().isEmpty()) {
                write(scope.publicDirectory(), current.open(), false);
            }
        } catch (TreeException e) {
            throw e.whileChanging("the settings of " + pid);
        }
    }

    boolean exists() {
        return scope.directories().stream().anyMatch(directory -> tree.has(Scope.file(directory, pid)));
    }

    SettingsChange.Stored read() throws BadSettingsException, TreeException {
        return new SettingsChange.Stored(read(scope.publicDirectory()), read(scope.privateDirectory()));
    }

    private JsonObject read(String directory) throws BadSettingsException, TreeException {
        var path = Scope.file(directory, pid);
        var content = tree.contentOrEmpty(path);
        try {
            var object = content.length == 0 ? JsonValue.EMPTY_JSON_OBJECT : SettingsFile.object(content);
            SettingsFile.values(object); // the nodes would ignore a change of a file that they cannot convert
            return object;
        } catch (BadSettingsException e) {
            throw new BadSettingsException(path + ": " + e.getMessage() + "; correct or delete the file");
        }
    }

    private void write(String directory, JsonObject content, boolean keepEmpty)
            throws TreeException, InterruptedException {
        var path = Scope.file(directory, pid);
        if (keepEmpty || !content.isEmpty()) {
            tree.makeFolders(directory);
            ClusterTree.await(tree.put(path, LocalSettingsFile.format(content).getBytes(UTF_8)));
        } else if (tree.has(path)) {
            ClusterTree.await(tree.delete(path));
        }
    }
}
