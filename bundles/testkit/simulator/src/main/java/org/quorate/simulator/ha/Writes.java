package org.quorate.simulator.ha;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.quorate.clusterfs.tree.Change;
import org.quorate.clusterfs.tree.Errno;

/** Writes to the cluster file system with the same changes as {@code ClusterTreeService}. No method blocks. */
record Writes(HaWorld world, NodeProcess process, Volume volume) {
    private static final long TIMEOUT_MILLIS = 10_000;

    /** Receives the error of a write, or empty after its acknowledgement. Called in an event of its own, unless the process has ended. */
    interface Done extends Consumer<Optional<Errno>> {}

    /** Creates the missing directories, fills a temporary file, and renames it. */
    void put(String path, byte[] content, Done done) {
        var directory = path.substring(0, path.lastIndexOf('/'));
        var temporary = directory + "/.put-" + world.unique();
        var changes = new ArrayList<Change>();
        addDirectories(directory, changes);
        changes.add(new Change.Create(temporary));
        changes.add(new Change.Write(temporary, 0, content));
        changes.add(new Change.Rename(temporary, path));
        submit(changes, done);
    }

    /** Creates the target's directory if necessary. */
    void rename(String from, String to, Done done) {
        var changes = new ArrayList<Change>();
        addDirectories(to.substring(0, to.lastIndexOf('/')), changes);
        changes.add(new Change.Rename(from, to));
        submit(changes, done);
    }

    private void addDirectories(String path, List<Change> changes) {
        if (volume.tree().find(path) == null) {
            addDirectories(path.substring(0, Math.max(0, path.lastIndexOf('/'))), changes);
            changes.add(new Change.Mkdir(path));
        }
    }

    /** Deletes a file, if it exists. */
    void delete(String path, Done done) {
        submit(List.of(new Change.Delete(path)), ignoringAbsence(done));
    }

    /** Takes a place in the order of changes without changing anything. */
    void sync(Done done) {
        submit(List.of(new Change.SetTime("no-such-entry", 0)), ignoringAbsence(done));
    }

    private static Done ignoringAbsence(Done done) {
        return error -> done.accept(error.filter(errno -> errno != Errno.ENOENT));
    }

    /** Submits the changes together, and reports the result of the last one. */
    void submit(List<Change> changes, Done done) {
        var waiting = new ArrayDeque<>(List.of(done));
        Done once = error -> Optional.ofNullable(waiting.poll()).ifPresent(first -> first.accept(error));
        changes.subList(0, changes.size() - 1).forEach(change -> volume.submit(change, _ -> {}));
        volume.submit(changes.getLast(), error -> process.after(0, () -> once.accept(error)));
        process.after(TIMEOUT_MILLIS, () -> once.accept(Optional.of(Errno.EBUSY)));
    }
}
