package org.quorate.guest.service;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.quorate.guest.GuestException;
import org.quorate.guest.GuestException.Kind;
import org.quorate.pve.formats.GuestType;
import org.quorate.support.DurableFiles;

/** Records the volumes that were activated for each guest, in one file per guest, so that the record outlives the node's process. */
record ActiveVolumes(Path directory) {
    private static final Pattern NAME = Pattern.compile("(qemu|lxc)-([0-9]{1,18})");

    /** Lists the guests that have a record. */
    List<GuestId> guests() throws GuestException {
        try (var files = Files.list(directory)) {
            return files.map(file -> NAME.matcher(file.getFileName().toString()))
                    .filter(name -> name.matches())
                    .map(name -> new GuestId(GuestType.of(name.group(1)), Long.parseLong(name.group(2))))
                    .toList();
        } catch (NoSuchFileException _) {
            return List.of();
        } catch (IOException e) {
            throw failure(e);
        }
    }

    /** Adds volumes to a guest's record, which is created even if there are none. */
    void add(GuestId guest, List<String> volumes) throws GuestException {
        var all = new TreeSet<>(read(guest));
        all.addAll(volumes);
        try {
            DurableFiles.writeLines(file(guest), all);
        } catch (IOException e) {
            throw failure(e);
        }
    }

    /** Returns the volumes of a guest that no other guest uses. */
    Set<String> exclusive(GuestId guest) throws GuestException {
        var volumes = new TreeSet<>(read(guest));
        for (var other : guests()) {
            if (!other.equals(guest)) {
                read(other).forEach(volumes::remove);
            }
        }
        return volumes;
    }

    void remove(GuestId guest) throws GuestException {
        try {
            Files.deleteIfExists(file(guest)); // without fsync: a stop must not wait for a stalled disk
        } catch (IOException e) {
            throw failure(e);
        }
    }

    /** Returns the volumes in a guest's record. */
    List<String> read(GuestId guest) throws GuestException {
        try {
            return Files.readAllLines(file(guest));
        } catch (NoSuchFileException _) {
            return List.of();
        } catch (IOException e) {
            throw failure(e);
        }
    }

    private Path file(GuestId guest) {
        return directory.resolve(guest.type().id() + "-" + guest.id());
    }

    private GuestException failure(IOException e) {
        return new GuestException(Kind.FAILED, "cannot use the directory " + directory + ": " + e, e);
    }
}
