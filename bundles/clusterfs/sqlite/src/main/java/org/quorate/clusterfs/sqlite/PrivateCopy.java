package org.quorate.clusterfs.sqlite;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.locks.LockSupport;
import org.quorate.spi.store.StoreException;

/**
 * A consistent copy of a database that another process may be writing. The original is only read, without SQLite and without locks.
 *
 * <p>The copy contains secrets, so only this user can enter its directory. It is deleted by {@link #close}, at the exit of the JVM, or,
 * after a kill, when the same user creates the next copy. {@code docs/design/live-database.md} explains why it is consistent.
 */
final class PrivateCopy implements AutoCloseable {
    private static final String PREFIX = "quorate-tree-";
    private static final String OWN_PREFIX = PREFIX + ProcessHandle.current().pid() + "-";
    private static final String NAME = "config.db";
    private static final String LOG = "-wal";
    private static final String JOURNAL = "-journal";

    /** The files that a copy can have. The lock is last, because it marks the others as used. */
    private static final List<String> SUFFIXES = List.of(LOG, "-shm", JOURNAL, "", ".lock");

    /** SQLite writes a header with new salts before it reuses the log. */
    private static final int LOG_HEADER_BYTES = 32;

    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final Duration PAUSE = Duration.ofMillis(2);

    private final Path directory;
    private final FileLock lock;

    private PrivateCopy(Path directory) throws StoreException {
        this.directory = directory;
        directory.toFile().deleteOnExit();
        SUFFIXES.reversed().forEach(suffix -> part(file(), suffix).toFile().deleteOnExit());
        lock = FileLock.of(file());
    }

    /** Copies a database with its log into {@code $TMPDIR} or {@code /tmp}. Starts again while the writer interferes, for up to 30 s. */
    static PrivateCopy of(Path database) throws StoreException {
        var temporary = temporaryDirectory();
        try {
            var source = database.toRealPath(); // SQLite keeps the log next to the target of a link
            var copy = new PrivateCopy(Files.createTempDirectory(temporary, OWN_PREFIX));
            try {
                deleteAbandoned(temporary, copy.directory);
                copy.fill(source);
                return copy;
            } catch (IOException | StoreException e) {
                copy.close();
                throw e;
            }
        } catch (IOException e) {
            throw new StoreException(
                    database + ": cannot be copied to " + temporary + " for reading (" + e
                            + "); check permissions and free space, or set TMPDIR to another directory",
                    e);
        }
    }

    private static Path temporaryDirectory() {
        var given = System.getenv().getOrDefault("TMPDIR", "");
        return Path.of(given.isEmpty() ? System.getProperty("java.io.tmpdir") : given);
    }

    /** Returns the copy of the database. SQLite must open it for writing, to recover its log. */
    Path file() {
        return directory.resolve(NAME);
    }

    private void fill(Path source) throws IOException, StoreException {
        long begun = System.nanoTime();
        while (!attempt(source)) {
            if (System.nanoTime() - begun >= TIMEOUT.toNanos()) {
                throw new StoreException(source + ": changed too fast to be copied for " + TIMEOUT.toSeconds()
                        + " s; try again when fewer files are being written");
            }
            LockSupport.parkNanos(PAUSE.toNanos());
        }
    }

    /** Copies the files once, and returns whether they are consistent. */
    private boolean attempt(Path source) throws IOException {
        var identity = identity(source);
        var header = logHeader(source);
        // The log comes after the database, so it has every page that a checkpoint has written meanwhile.
        for (var suffix : List.of("", LOG, JOURNAL)) {
            copyPart(source, suffix);
        }
        boolean consistent = Arrays.equals(header, logHeader(source))
                && (header.length == LOG_HEADER_BYTES || (isUnchanged(source, JOURNAL) && isUnchanged(source, "")));
        return consistent && Objects.equals(identity, identity(source));
    }

    private void copyPart(Path source, String suffix) throws IOException {
        var target = part(file(), suffix);
        try (var in = Files.newInputStream(part(source, suffix))) { // the copy is writable even if the original is not
            Files.copy(in, target, StandardCopyOption.REPLACE_EXISTING);
        } catch (NoSuchFileException e) {
            if (suffix.isEmpty()) {
                throw e;
            }
            Files.deleteIfExists(target);
        }
    }

    private boolean isUnchanged(Path source, String suffix) throws IOException {
        var original = part(source, suffix);
        var copy = part(file(), suffix);
        try {
            return Files.exists(copy) ? Files.mismatch(original, copy) < 0 : !Files.exists(original);
        } catch (NoSuchFileException _) {
            return false;
        }
    }

    private static Object identity(Path file) throws IOException {
        return Files.readAttributes(file, BasicFileAttributes.class).fileKey();
    }

    private static byte[] logHeader(Path database) throws IOException {
        try (var in = Files.newInputStream(part(database, LOG))) {
            return in.readNBytes(LOG_HEADER_BYTES);
        } catch (NoSuchFileException _) {
            return new byte[0];
        }
    }

    private static Path part(Path database, String suffix) {
        return database.resolveSibling(database.getFileName() + suffix);
    }

    /** Deletes this user's copies whose lock is free. It skips those of this process, because probing their locks would release them. */
    private static void deleteAbandoned(Path temporary, Path own) {
        try (var candidates = Files.newDirectoryStream(temporary, PREFIX + "*-*")) {
            for (var candidate : candidates) {
                if (!candidate.getFileName().toString().startsWith(OWN_PREFIX)) {
                    deleteIfAbandoned(candidate, own);
                }
            }
        } catch (IOException _) {
            // A temporary directory need not be listable.
        }
    }

    private static void deleteIfAbandoned(Path candidate, Path own) {
        try {
            // The database is created after its lock is taken.
            if (Files.isDirectory(candidate, NOFOLLOW_LINKS)
                    && Files.getOwner(candidate, NOFOLLOW_LINKS).equals(Files.getOwner(own))
                    && Files.exists(candidate.resolve(NAME))) {
                try (var _ = FileLock.of(candidate.resolve(NAME))) {
                    delete(candidate);
                }
            }
        } catch (IOException | StoreException _) {
            // It is in use, or another process has just deleted it.
        }
    }

    private static void delete(Path directory) throws IOException {
        for (var suffix : SUFFIXES) {
            Files.deleteIfExists(directory.resolve(NAME + suffix));
        }
        Files.deleteIfExists(directory);
    }

    @Override
    public void close() throws StoreException {
        try (lock) {
            delete(directory);
        } catch (IOException e) {
            throw new StoreException(directory + ": contains secrets and cannot be deleted (" + e + "); delete it", e);
        }
    }
}
