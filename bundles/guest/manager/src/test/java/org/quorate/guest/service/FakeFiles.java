package org.quorate.guest.service;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.FileEdit;
import org.quorate.tree.TreeEntry;
import org.quorate.tree.TreeError;
import org.quorate.tree.TreeException;
import org.quorate.tree.TreeStatus;

/** A cluster file system in memory. Directories exist implicitly. */
final class FakeFiles {
    final Map<String, String> files = new ConcurrentHashMap<>();
    volatile boolean quorate = true;

    volatile Supplier<String> phase = () -> "synced";

    /** Stands for the changes of other nodes that a sync makes visible. */
    volatile Runnable onSync = () -> {};

    private final List<String> inodes = new CopyOnWriteArrayList<>();

    ClusterTree tree() {
        return TestNode.fake(ClusterTree.class, (method, arguments) -> switch (method) {
            case "status" -> new TreeStatus(0, 0, 0, 0, 0, quorate, phase.get(), List.of(), "");
            case "content" ->
                Optional.ofNullable(files.get((String) arguments[0]))
                        .orElseThrow(() -> new TreeException(TreeError.ENOENT, "no such file"))
                        .getBytes(UTF_8);
            case "has" -> files.containsKey((String) arguments[0]);
            case "entry" -> entry((String) arguments[0], "");
            case "list" -> list(inodes.get(((Long) arguments[0]).intValue()) + "/");
            case "makeFolders" -> "";
            case "sync" -> change(onSync);
            case "put" -> change(() -> files.put((String) arguments[0], new String((byte[]) arguments[1], UTF_8)));
            case "delete" -> change(() -> files.remove((String) arguments[0]));
            case "rename" -> change(() -> move((String) arguments[0], (String) arguments[1]));
            case "update" -> {
                var content = files.getOrDefault((String) arguments[0], "").getBytes(UTF_8);
                files.put((String) arguments[0], new String(((FileEdit<?>) arguments[1]).apply(content), UTF_8));
                yield true;
            }
            default -> throw new UnsupportedOperationException(method);
        });
    }

    void move(String from, String to) {
        Optional.ofNullable(files.remove(from)).ifPresent(content -> files.put(to, content));
    }

    private synchronized TreeEntry entry(String directory, String name) {
        if (!inodes.contains(directory)) {
            inodes.add(directory);
        }
        return new TreeEntry(inodes.indexOf(directory), 0, name, TreeEntry.Kind.DIRECTORY, 0, 0, 0, 0);
    }

    private List<TreeEntry> list(String prefix) {
        return files.keySet().stream()
                .filter(path -> path.startsWith(prefix))
                .map(path -> path.substring(prefix.length()).split("/", 2)[0])
                .distinct()
                .map(name -> entry(prefix + name, name))
                .toList();
    }

    private CompletableFuture<Long> change(Runnable action) {
        if (!quorate) {
            return CompletableFuture.failedFuture(new TreeException(TreeError.EACCES, "no quorum"));
        }
        action.run();
        return CompletableFuture.completedFuture(1L);
    }
}
