package org.quorate.firewall.service;

import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.quorate.filter.GuestPort;
import org.quorate.support.DurableFiles;

/** Remembers the filtered interfaces of this node's guests, in one file per guest, because guests outlive the node's process. */
final class Attachments {
    /** Longer than any start of a guest or a reboot of a container takes to create its interfaces. */
    private static final Duration GRACE = Duration.ofMinutes(10);

    private final Path directory;

    /** Needs the caller's lock, like the methods that write. */
    private final Map<Long, Duration> absentSince = new HashMap<>();

    Attachments(Path directory) {
        this.directory = directory;
    }

    boolean has(long guest) {
        return Files.exists(directory.resolve(Long.toString(guest)));
    }

    void put(long guest, List<GuestPort> ports) throws IOException {
        absentSince.remove(guest);
        var file = directory.resolve(Long.toString(guest));
        if (ports.isEmpty()) {
            Files.deleteIfExists(file); // without fsync: a stop must not wait for a stalled disk
            return;
        }
        var lines = ports.stream()
                .map(port -> port.index() + " " + port.device() + " " + port.mac() + " "
                        + String.join(" ", port.addresses()))
                .toList();
        DurableFiles.writeLines(file, lines);
    }

    Map<Long, List<GuestPort>> read() throws IOException {
        var all = new TreeMap<Long, List<GuestPort>>();
        if (!Files.isDirectory(directory)) {
            return all;
        }
        try (var files = Files.newDirectoryStream(directory, "[0-9]*")) {
            for (var file : files) {
                try {
                    all.put(
                            Long.valueOf(String.valueOf(file.getFileName())),
                            Files.readAllLines(file).stream()
                                    .map(Attachments::parse)
                                    .toList());
                } catch (NoSuchFileException _) {
                    // The guest was detached after the listing.
                } catch (CharacterCodingException | IllegalArgumentException | IndexOutOfBoundsException e) {
                    throw new IOException(file + " is corrupt: delete it, and restart that guest", e);
                }
            }
        }
        return all;
    }

    private static GuestPort parse(String line) {
        var fields = List.of(line.strip().split(" "));
        return new GuestPort(
                Integer.parseInt(fields.get(0)), fields.get(1), fields.get(2), fields.subList(3, fields.size()));
    }

    /**
     * Forgets the guests whose interfaces have all been absent for some minutes.
     *
     * @param now a monotonic time
     */
    void prune(Set<String> devices, Duration now) throws IOException {
        for (var guest : read().entrySet()) {
            if (guest.getValue().stream().map(GuestPort::device).anyMatch(devices::contains)) {
                absentSince.remove(guest.getKey());
            } else if (now.minus(absentSince.computeIfAbsent(guest.getKey(), _ -> now))
                            .compareTo(GRACE)
                    > 0) {
                put(guest.getKey(), List.of());
            }
        }
    }
}
