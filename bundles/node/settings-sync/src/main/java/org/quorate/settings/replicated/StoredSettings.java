package org.quorate.settings.replicated;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeException;

/** Reads and writes the two files of one PID and scope. */
record StoredSettings(ClusterTree tree, Scope scope, String pid) {
    private static final Duration LOCK_TIMEOUT = Duration.ofSeconds(10);

    /** Replaces the files with each of the states that the plan returns, under a cluster lock. Returns the version of the last write, or 0. */
    long update(Function<SettingsChange.Stored, List<SettingsChange.Stored>> plan, boolean keepEmpty)
            throws BadSettingsException, TreeException, InterruptedException {
        try (var _ = tree.lock("plugin-settings", LOCK_TIMEOUT)) {
            ClusterTree.await(tree.sync());
            var current = read();
            long version = 0;
            for (var next : plan.apply(current)) {
                if (!next.hidden().equals(current.hidden())) {
                    version = Math.max(version, write(scope.privateDirectory(), next.hidden(), keepEmpty));
                }
                if (!next.open().equals(current.open())) {
                    version = Math.max(version, write(scope.publicDirectory(), next.open(), false));
                }
                current = next;
            }
            if (current.hidden().isEmpty()) {
                version = Math.max(version, write(scope.privateDirectory(), current.hidden(), keepEmpty));
            }
            if (current.open().isEmpty()) {
                version = Math.max(version, write(scope.publicDirectory(), current.open(), false));
            }
            return version;
        } catch (TreeException e) {
            throw e.whileChanging("the settings of " + pid);
        }
    }

    /** Returns the content of a PID's files by path, as it would be after an update to a state. */
    Map<String, String> edited(Map<String, String> content, SettingsChange.Stored state, boolean keepEmpty) {
        var edited = new HashMap<>(content);
        Map.of(scope.publicDirectory(), state.open(), scope.privateDirectory(), state.hidden())
                .forEach((directory, object) -> {
                    var path = Scope.file(directory, pid);
                    edited.remove(path);
                    if (!object.isEmpty() || (keepEmpty && Scope.isPrivate(path))) {
                        edited.put(
                                path,
                                new String(LocalSettingsFile.format(object).getBytes(UTF_8), ISO_8859_1));
                    }
                });
        return edited;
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

    private long write(String directory, JsonObject content, boolean keepEmpty)
            throws TreeException, InterruptedException {
        var path = Scope.file(directory, pid);
        if (keepEmpty || !content.isEmpty()) {
            tree.makeFolders(directory);
            return await(tree.put(path, LocalSettingsFile.format(content).getBytes(UTF_8)));
        }
        return tree.has(path) ? await(tree.delete(path)) : 0;
    }

    private static long await(CompletableFuture<Long> change) throws TreeException, InterruptedException {
        ClusterTree.await(change);
        return change.join();
    }
}
