package org.quorate.simulator.ha;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.quorate.clusterfs.tree.Change;
import org.quorate.clusterfs.tree.Errno;

/** Writes to the cluster file system with the same changes as {@code ClusterTreeService}. No method blocks. */
record Writes(HaWorld world, Volume volume) {
    /** Receives the error of a write, or empty after its acknowledgement. Not called if the process ends first. */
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
        volume.submit(changes, done);
    }

    /** Creates the target's directory if necessary. */
    void rename(String from, String to, Done done) {
        var changes = new ArrayList<Change>();
        addDirectories(to.substring(0, to.lastIndexOf('/')), changes);
        changes.add(new Change.Rename(from, to));
        volume.submit(changes, done);
    }

    private void addDirectories(String path, List<Change> changes) {
        if (volume.tree().find(path) == null) {
            addDirectories(path.substring(0, Math.max(0, path.lastIndexOf('/'))), changes);
            changes.add(new Change.Mkdir(path));
        }
    }

    /** Deletes a file, if it exists. */
    void delete(String path, Done done) {
        volume.submit(List.of(new Change.Delete(path)), ignoringAbsence(done));
    }

    /** Takes a place in the order of changes without changing anything. */
    void sync(Done done) {
        volume.submit(List.of(new Change.SetTime("no-such-entry", 0)), ignoringAbsence(done));
    }

    private static Done ignoringAbsence(Done done) {
        return error -> done.accept(error.filter(errno -> errno != Errno.ENOENT));
    }
}
