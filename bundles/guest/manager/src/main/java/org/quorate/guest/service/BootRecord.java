package org.quorate.guest.service;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.support.DurableFiles;

/**
 * Remembers how far the cold start of this boot has come. The file has the boot ID, then a line for each guest that needs no start any
 * more, and finally {@code done}. It also lists the guests that a backup has to start again, which a reboot makes moot. Thread safe.
 */
final class BootRecord {
    private static final Logger LOG = System.getLogger(BootRecord.class.getName());
    private static final String DONE = "done";

    /** How far a backup has come with a guest that was running. */
    enum Restart {
        STOPPING,
        STOPPED,
        /** The backup has given up, but the VM may still complete its shutdown. */
        LATE
    }

    private final Path file;
    private final Path bootId;
    private final List<String> lines = new ArrayList<>();

    BootRecord(Path file, Path bootId) {
        this.file = file;
        this.bootId = bootId;
    }

    /** Returns whether the cold start of this boot has not finished. */
    synchronized boolean isDue() {
        if (lines.isEmpty()) {
            load();
        }
        return !lines.contains(DONE);
    }

    private void load() {
        try {
            var boot = Files.readString(bootId).strip();
            // Without a record, the node was installed or upgraded while the machine was running, and a stopped guest
            // is meant to be stopped.
            var stored = Files.exists(file) ? Files.readAllLines(file) : List.of(boot, DONE);
            lines.addAll(stored.indexOf(boot) == 0 ? stored : List.of(boot));
            save();
        } catch (IOException e) {
            LOG.log(Level.WARNING, "onboot guests are not started, because {0} cannot be used: {1}", file, e);
            lines.add(DONE);
        }
    }

    synchronized boolean isSettled(long id) {
        return !isDue() || lines.contains(Long.toString(id));
    }

    /** Excludes a guest from the rest of the cold start, and from the restart after a backup. */
    void settle(long id) {
        settle(List.of(id));
    }

    /** Settles any number of guests with one write. */
    synchronized void settle(List<Long> ids) {
        boolean changed = false;
        for (long id : ids) {
            if (!isSettled(id)) {
                changed |= lines.add(Long.toString(id));
            }
            changed |= removeRestart(id);
        }
        if (changed) {
            trySave();
        }
    }

    /** Records that a backup is about to leave a guest in a state from which it must be started again. */
    synchronized void requireRestart(long id, Restart state) throws IOException {
        isDue();
        removeRestart(id);
        lines.add(state + " " + id);
        save();
    }

    /** Returns the state of a guest that must be started again; empty once an operator has started or stopped it. */
    synchronized Optional<Restart> restart(long id) {
        isDue();
        return Stream.of(Restart.values())
                .filter(state -> lines.contains(state + " " + id))
                .findFirst();
    }

    /** Lists the guests in a state. */
    synchronized List<Long> guests(Restart state) {
        isDue();
        return lines.stream()
                .filter(line -> line.matches(state + " [0-9]{1,9}"))
                .map(line -> Long.valueOf(line.substring(line.indexOf(' ') + 1)))
                .toList();
    }

    private boolean removeRestart(long id) {
        return restart(id).filter(state -> lines.remove(state + " " + id)).isPresent();
    }

    synchronized void finish() {
        if (isDue()) {
            append(DONE);
        }
    }

    private void append(String line) {
        lines.add(line);
        trySave();
    }

    private void trySave() {
        try {
            save();
        } catch (IOException e) {
            LOG.log(
                    Level.WARNING,
                    "cannot write {0}, so a restart of the node may start onboot guests again: {1}",
                    file,
                    e);
        }
    }

    private void save() throws IOException {
        DurableFiles.writeLines(file, lines);
    }
}
