package org.quorate.clusterfs.service;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.quorate.clusterfs.tree.Change;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.clusterfs.wire.Operation;

/**
 * Avoids sending a truncate that extends an empty file: pmxcfs would keep a size without data, and crash when it reads the file. Thread
 * safe.
 */
final class Truncations {
    /** How many changes of this node are in flight that may leave an empty file, by path. */
    private final Map<String, Integer> emptying = new ConcurrentHashMap<>();

    /** Submits a change that may leave an empty file at the path. */
    CompletableFuture<Long> emptying(String path, Supplier<CompletableFuture<Long>> change) {
        emptying.merge(path, 1, Integer::sum);
        var result = change.get();
        var _ = result.whenComplete(
                (_, _) -> emptying.computeIfPresent(path, (_, count) -> count == 1 ? null : count - 1));
        return result;
    }

    /** Returns whether the file may be empty when the next message of this node is delivered, as far as this node knows. */
    boolean mayBeEmpty(Supplier<Tree> tree, String path) {
        boolean inFlight = emptying.containsKey(path); // before the tree: a change that has ended is in it
        var file = tree.get().find(path);
        return inFlight || file == null || file.size() == 0;
    }

    /**
     * Returns the messages that set the length of a file to a positive value.
     *
     * <p>A write extends the file with zeros. It ends one byte past the new length, and the truncate cuts that byte off. So no byte
     * that stays is overwritten, even if the file has grown on another node and this node has not seen that yet.
     */
    List<Operation> steps(Supplier<Tree> tree, String path, int length) {
        var truncate = new Operation.Make(new Change.Truncate(path, length));
        boolean empty = mayBeEmpty(tree, path);
        var file = tree.get().find(path);
        if (!empty && file != null && file.size() >= length) {
            return List.of(truncate);
        }
        int offset = Math.min(length, Tree.MAX_FILE_BYTES - 1);
        return List.of(new Operation.Make(new Change.Write(path, offset, new byte[1])), truncate);
    }
}
