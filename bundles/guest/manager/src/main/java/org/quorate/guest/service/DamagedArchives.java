package org.quorate.guest.service;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import org.quorate.health.Finding;
import org.quorate.health.Severity;
import org.quorate.support.DurableFiles;
import org.quorate.support.LocalFiles;
import org.quorate.threads.Supervised;

/**
 * Remembers the archives that have failed a verification on this node, and reports those that are the newest of their guest in their directory.
 * Accesses no storage while there are none. Thread safe.
 */
final class DamagedArchives {
    private static final Logger LOG = System.getLogger(DamagedArchives.class.getName());
    private static final Pattern STANDARD =
            Pattern.compile("vzdump-(?:qemu|lxc)-([1-9][0-9]{0,8})-[0-9_]{10}-[0-9_]{8}\\.qva");

    private final Path directory;
    private final AtomicBoolean surveying = new AtomicBoolean();
    private volatile List<Finding> findings = List.of();

    DamagedArchives(GuestHost host) {
        directory = host.state().resolve("damaged-archives");
    }

    static Path marker(Path archive) {
        return Path.of(archive + ".damaged");
    }

    /** Returns the guest that the name of an archive shows; empty if it has been renamed. */
    static Optional<Long> guest(Path archive) {
        var match = STANDARD.matcher(String.valueOf(archive.getFileName()));
        return match.matches() ? Optional.of(Long.valueOf(match.group(1))) : Optional.empty();
    }

    /** Marks an archive for all nodes, and remembers it. */
    void mark(Path archive, String reason) throws IOException {
        DurableFiles.write(marker(archive), DurableFiles.PRIVATE, (reason + "\n").getBytes(UTF_8));
        if (guest(archive).isPresent()) {
            var path = archive.toString().getBytes(UTF_8);
            DurableFiles.write(directory.resolve(UUID.nameUUIDFromBytes(path).toString()), DurableFiles.PRIVATE, path);
        }
    }

    /** Returns the result of the last survey. */
    List<Finding> findings() {
        return findings;
    }

    /** Starts a survey, unless the previous one still hangs on a dead mount. */
    void refresh() {
        if (records().isEmpty()) {
            findings = List.of();
        } else if (surveying.compareAndSet(false, true)) {
            Thread.ofPlatform().daemon().name("quorate-damaged-archives").start(Supervised.logged(() -> {
                try {
                    findings = survey();
                } finally {
                    surveying.set(false);
                }
            }));
        }
    }

    /** Forgets the archives that have been deleted or found intact, and judges the others. */
    List<Finding> survey() {
        var found = new ArrayList<Finding>();
        for (var record : records()) {
            try {
                var archive = Path.of(Files.readString(record));
                if (!Files.notExists(archive) && !Files.notExists(marker(archive))) {
                    judge(archive).ifPresent(found::add);
                } else if (Files.isDirectory(archive.resolveSibling("."))) { // Otherwise it may not be mounted.
                    Files.deleteIfExists(record);
                }
            } catch (IOException e) {
                LOG.log(Level.DEBUG, "cannot examine the archive in {0}: {1}", record, e);
            }
        }
        return List.copyOf(found);
    }

    private static Optional<Finding> judge(Path archive) throws IOException {
        var guest = guest(archive);
        if (guest.isEmpty()) {
            return Optional.empty();
        }
        var name = String.valueOf(archive.getFileName());
        boolean superseded = LocalFiles.names(Objects.requireNonNull(archive.getParent()))
                .filter(other -> guest(Path.of(other)).equals(guest))
                .anyMatch(other -> time(other).compareTo(time(name)) > 0);
        return guest.filter(_ -> !superseded)
                .map(id -> Finding.ofNode(
                        Severity.WARNING,
                        "the newest archive of guest " + id + " is damaged: " + archive,
                        "check the storage, and back the guest up again; " + marker(archive) + " has the reason"));
    }

    private static String time(String name) {
        return name.split("-", 4)[3];
    }

    private List<Path> records() {
        try {
            return LocalFiles.names(directory)
                    .filter(name -> name.matches("[0-9a-f-]{36}"))
                    .sorted()
                    .map(directory::resolve)
                    .toList();
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "cannot list {0}: {1}", directory, e);
            return List.of();
        }
    }
}
