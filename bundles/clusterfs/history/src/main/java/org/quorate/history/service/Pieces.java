package org.quorate.history.service;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.quorate.history.service.Backlog.Waiting;
import org.quorate.spi.history.PlacedEntry;
import org.quorate.spi.history.TreeStep;
import org.quorate.spi.store.StoredEntry;
import org.quorate.tree.TemporaryPaths;

/**
 * Removes intermediate states from the steps that wait to be written: those of a temporary file, and those of a file that is being written
 * in pieces. The steps remain, so that every version is still known. Not thread safe.
 */
final class Pieces {
    /** Programs write whole buffers. A file of another size is complete, so an append to it is a version of its own. */
    private static final int BUFFER_BYTES = 4096;

    /** The last state of each path, if it is all that a waiting step has changed. */
    private final Map<String, Last> last = new HashMap<>();

    /**
     * @param index of its step
     * @param unrecorded whether the history has no other state of the file
     */
    private record Last(int index, StoredEntry entry, boolean unrecorded) {}

    /** Forgets the steps, because they are being written or their positions have changed. */
    void clear() {
        last.clear();
    }

    /** Appends a step, and returns by how many bytes the content of all steps has grown. */
    long add(List<Waiting> steps, TreeStep.Made made) {
        long bytes = 0;
        var removed = new ArrayList<PlacedEntry>();
        for (var placed : made.removed()) {
            var before = last.remove(placed.path());
            boolean temporary = before != null && TemporaryPaths.contains(placed.path());
            if (before != null && temporary) {
                bytes -= omit(steps, before);
            }
            if (before == null || !temporary || !before.unrecorded()) {
                removed.add(placed);
            }
        }
        for (var placed : made.put()) {
            var entry = placed.entry();
            var before = last.remove(placed.path());
            boolean unrecorded = entry.version() == entry.inode(); // created by this step
            if (before != null && supersedes(placed, before, steps.size())) {
                bytes -= omit(steps, before);
                unrecorded = before.unrecorded();
            }
            if (made.put().size() == 1 && made.removed().isEmpty() && entry.type() == StoredEntry.FILE) {
                last.put(placed.path(), new Last(steps.size(), entry, unrecorded));
            }
            bytes += entry.data().length;
        }
        steps.add(
                new Waiting(new TreeStep.Made(made.after(), made.put(), removed, made.alone(), made.author()), false));
        return bytes;
    }

    /** Safe: without another step in between, the version of an omitted piece shows a state that the whole file system has had. */
    private static boolean supersedes(PlacedEntry next, Last before, int index) {
        return next.entry().inode() == before.entry().inode()
                && (TemporaryPaths.contains(next.path())
                        || (index == before.index() + 1 && continues(next.entry(), before.entry())));
    }

    /** Returns whether the same node has appended to the file without a pause. */
    private static boolean continues(StoredEntry next, StoredEntry before) {
        int length = before.data().length;
        return length > 0
                && length % BUFFER_BYTES == 0
                && next.data().length > length
                && next.writer() == before.writer()
                && Math.abs(next.mtimeSeconds() - before.mtimeSeconds()) <= 1
                && Arrays.equals(next.data(), 0, length, before.data(), 0, length);
    }

    /** Removes a state from its step, and returns its size. */
    private static int omit(List<Waiting> steps, Last state) {
        var step = (TreeStep.Made) steps.get(state.index()).step();
        var empty = new TreeStep.Made(step.after(), List.of(), List.of(), step.alone(), step.author());
        steps.set(state.index(), new Waiting(empty, false));
        return state.entry().data().length;
    }
}
