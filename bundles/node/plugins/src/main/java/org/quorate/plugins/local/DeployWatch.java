package org.quorate.plugins.local;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.nio.file.StandardWatchEventKinds.ENTRY_CREATE;
import static java.nio.file.StandardWatchEventKinds.ENTRY_DELETE;
import static java.nio.file.StandardWatchEventKinds.ENTRY_MODIFY;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.ClosedWatchServiceException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.quorate.threads.Supervised;

/** Reports changes of the deploy directory with inotify. Thread safe. */
final class DeployWatch implements AutoCloseable {
    private static final Logger LOG = System.getLogger(DeployWatch.class.getName());

    /** Other file systems may be shared, and inotify does not report the changes of other machines. */
    private static final Set<String> LOCAL = Set.of("btrfs", "ext3", "ext4", "f2fs", "overlay", "tmpfs", "xfs", "zfs");

    /** Some changes cause no event, such as a mount on the directory. */
    private static final long RESCAN_MINUTES = 5;

    private final Path directory;
    private final Runnable onChange;
    private @Nullable WatchService service;
    private @Nullable WatchKey key;
    private boolean local;
    private boolean warned;
    private boolean closed;

    DeployWatch(Path directory, Runnable onChange) {
        this.directory = directory;
        this.onChange = onChange;
    }

    /** Watches the directory that has the path now. Returns false if inotify could miss a change, so that the caller must poll. */
    synchronized boolean renew() {
        try {
            return !closed && register() && hasOnlyPlainFiles();
        } catch (NoSuchFileException _) {
            return false;
        } catch (IOException e) {
            if (!warned) {
                warned = true;
                LOG.log(
                        Level.WARNING,
                        "cannot watch {0} ({1}), so it is polled; check its permissions and the sysctls fs.inotify.*",
                        directory,
                        e.toString());
            }
            return false;
        }
    }

    private boolean register() throws IOException {
        if (service == null) {
            var opened = directory.getFileSystem().newWatchService();
            service = opened;
            Thread.ofPlatform()
                    .name("quorate-deploy-watch")
                    .daemon()
                    .start(Supervised.restarting(() -> forward(opened)));
        }
        directory.resolveSibling(".").register(service, ENTRY_CREATE, ENTRY_DELETE); // only the parent reports a rename
        var current = directory.register(service, ENTRY_CREATE, ENTRY_DELETE, ENTRY_MODIFY);
        if (!current.equals(key)) {
            if (key != null) {
                key.cancel();
            }
            local = LOCAL.contains(Files.getFileStore(directory).type());
            key = current;
        }
        return local && !Files.isSymbolicLink(directory);
    }

    /** The content of a subdirectory, or of a symbolic or hard link, can change without an event in this directory. */
    private boolean hasOnlyPlainFiles() throws IOException {
        try (var others = Files.newDirectoryStream(
                directory,
                path -> !Files.isRegularFile(path, NOFOLLOW_LINKS)
                        || (int) Files.getAttribute(path, "unix:nlink") > 1)) {
            return !others.iterator().hasNext();
        } catch (DirectoryIteratorException e) {
            throw e.getCause();
        }
    }

    private void forward(WatchService events) {
        try {
            while (true) {
                var signaled = events.poll(RESCAN_MINUTES, TimeUnit.MINUTES);
                if (signaled != null) {
                    signaled.pollEvents();
                    signaled.reset();
                }
                onChange.run();
            }
        } catch (ClosedWatchServiceException | InterruptedException _) {
            // the manager has stopped
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        try {
            if (service != null) {
                service.close();
            }
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "cannot stop watching " + directory, e);
        }
    }
}
