package org.quorate.history.service;

import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;
import org.quorate.history.HistoryException;
import org.quorate.history.Restored;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeException;

/**
 * The way from what is there to what was, in ordinary changes of the tree: directories come, files that were renamed go back
 * to their old names, what was not there goes, and files get their old content. So a file that is there before and after
 * is there all the time, with the one content or the other.
 */
final class Restoration {
    /** Changes that are under way at once: enough to share forced writes and messages, few enough to end soon. */
    private static final int MAX_UNDER_WAY = 64;

    private final ClusterTree tree;
    private final StepReader reader;
    private final List<Delta> deltas;
    private final ArrayDeque<CompletableFuture<Long>> underWay = new ArrayDeque<>();

    /** Where there is a file now, and a directory is to be. */
    private final Set<String> blocked = new HashSet<>();

    private final Set<String> done = new HashSet<>();
    private final long before;
    private long version;
    private int written;
    private int removed;
    private int moved;
    private int made;

    /** Whether a change failed with an unknown outcome. */
    private boolean uncertain;

    /**
     * Nothing is done yet.
     *
     * @param deltas from what is there to what is to be, by path
     * @param before version of the tree now
     */
    Restoration(ClusterTree tree, StepReader reader, List<Delta> deltas, long before) {
        this.tree = tree;
        this.reader = reader;
        this.deltas = deltas;
        this.before = before;
        this.version = before;
        for (var delta : deltas) {
            if (delta.before().filter(now -> !now.isDirectory()).isPresent()
                    && delta.after().filter(State::isDirectory).isPresent()) {
                blocked.add(delta.path());
            }
        }
    }

    /** Makes the changes. If one is refused, those before it stay; the same once more goes on with the rest. */
    Restored run(String path, String from) throws HistoryException {
        try {
            makeDirectories();
            moveBack();
            remove();
            blocked.clear();
            makeDirectories();
            write();
        } catch (ExecutionException | SQLException e) {
            noteFailure(e.getCause());
            awaitRest();
            throw broken(Objects.toString(
                    e.getCause() == null ? e.getMessage() : e.getCause().getMessage()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            uncertain = true;
            throw broken("interrupted");
        }
        return new Restored(path, from, before, version, written, removed, moved, made);
    }

    /** Changes that were sent together with the failed one can still succeed. */
    private void awaitRest() {
        while (!underWay.isEmpty()) {
            try {
                version = Math.max(version, underWay.remove().join());
            } catch (CompletionException e) {
                noteFailure(e.getCause());
            }
        }
    }

    private void noteFailure(@Nullable Throwable cause) {
        uncertain |= cause instanceof TreeException failure && failure.mayHaveBeenApplied();
    }

    private HistoryException broken(String why) {
        if (uncertain && version == before) {
            return new HistoryException(
                    "possibly restored in part: " + why + "; repeat the command, or roll back to version " + before);
        }
        return new HistoryException(
                version == before
                        ? "nothing was restored: " + why
                        : "restored in part, up to version " + version + ": " + why
                                + "; repeat the command to continue, or roll back to version " + before);
    }

    private void makeDirectories() throws ExecutionException, InterruptedException {
        for (var delta : deltas) {
            boolean wanted = delta.after().filter(State::isDirectory).isPresent();
            if (wanted && !isBlocked(delta.path()) && done.add(delta.path())) {
                begin(tree.mkdir(delta.path()));
                made++;
            }
        }
        settle();
    }

    /** By the inode, which a file keeps when it is renamed. */
    private void moveBack() throws ExecutionException, InterruptedException {
        Map<Long, Delta> leaving = new HashMap<>();
        for (var delta : deltas) {
            delta.before()
                    .filter(now -> !now.isDirectory() && delta.after().isEmpty())
                    .ifPresent(now -> leaving.put(now.inode(), delta));
        }
        for (var delta : deltas) {
            var then = delta.after()
                    .filter(state -> !state.isDirectory() && delta.before().isEmpty());
            var source = then.map(state -> leaving.remove(state.inode()));
            if (source.isPresent() && !isBlocked(delta.path())) {
                begin(tree.rename(source.get().path(), delta.path()));
                moved++;
                done.add(source.get().path());
                if (source.get()
                        .before()
                        .orElseThrow()
                        .hash()
                        .equals(then.orElseThrow().hash())) {
                    done.add(delta.path());
                }
            }
        }
        settle();
    }

    /** From the leaves up. */
    private void remove() throws ExecutionException, InterruptedException {
        for (var delta : deltas.reversed()) {
            boolean otherKind = delta.before().isPresent()
                    && delta.after().isPresent()
                    && delta.before().get().type() != delta.after().get().type();
            if (otherKind || delta.after().isEmpty() && done.add(delta.path())) {
                begin(tree.delete(delta.path()));
                removed++;
            }
        }
        settle();
    }

    private void write() throws SQLException, ExecutionException, InterruptedException {
        for (var delta : deltas) {
            if (delta.after().isPresent() && done.add(delta.path())) {
                begin(tree.put(delta.path(), reader.content(delta.after().get())));
                written++;
            }
        }
        settle();
    }

    private boolean isBlocked(String path) {
        return blocked.stream().anyMatch(file -> path.equals(file) || path.startsWith(file + "/"));
    }

    private void begin(CompletableFuture<Long> change) throws ExecutionException, InterruptedException {
        underWay.add(change);
        if (underWay.size() >= MAX_UNDER_WAY) {
            end(underWay.remove());
        }
    }

    private void settle() throws ExecutionException, InterruptedException {
        while (!underWay.isEmpty()) {
            end(underWay.remove());
        }
    }

    private void end(CompletableFuture<Long> change) throws ExecutionException, InterruptedException {
        version = Math.max(version, change.get());
    }
}
