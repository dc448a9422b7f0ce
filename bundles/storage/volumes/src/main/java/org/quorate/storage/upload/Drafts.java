package org.quorate.storage.upload;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.node.NodeHome;
import org.quorate.support.DurableFiles;
import org.quorate.threads.Supervised;

/** Keeps a record of each incomplete upload in the node's home, and deletes the files that a crash has left. Thread safe. */
@Component(immediate = true, service = Drafts.class)
public final class Drafts {
    private static final System.Logger LOG = System.getLogger(Drafts.class.getName());

    private final Path records;
    private final Set<Path> active = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean sweeping = new AtomicBoolean();

    /** Starts to delete abandoned files. */
    @Activate
    public Drafts(@Reference NodeHome home) {
        this(home.state().resolve("uploads"));
        sweepInBackground();
    }

    Drafts(Path records) {
        this.records = records;
    }

    /** Returns a new path alongside the target, which is no volume name. The caller must {@link #discard} it. */
    Path begin(Path target) throws IOException {
        var draft = target.resolveSibling(".upload-" + UUID.randomUUID() + ".part");
        active.add(recordOf(draft));
        DurableFiles.writeString(recordOf(draft), draft.toAbsolutePath().toString());
        return draft;
    }

    void discard(Path draft) throws IOException {
        try {
            DurableFiles.delete(draft);
            Files.deleteIfExists(recordOf(draft));
        } finally {
            active.remove(recordOf(draft));
        }
    }

    private Path recordOf(Path draft) {
        return records.resolve(draft.getFileName());
    }

    /** Uses a platform thread, because a file can be on a dead mount. */
    void sweepInBackground() {
        if (Files.isDirectory(records) && sweeping.compareAndSet(false, true)) {
            Thread.ofPlatform().daemon().name("quorate-upload-sweep").start(Supervised.logged(this::sweep));
        }
    }

    void sweep() {
        try (var all = Files.newDirectoryStream(records, "*.part")) {
            all.forEach(this::discardIfAbandoned);
        } catch (IOException e) {
            LOG.log(System.Logger.Level.WARNING, "cannot list the incomplete uploads in {0}: {1}", records, e);
        } finally {
            sweeping.set(false);
        }
    }

    /** Keeps the record while the storage is not mounted. */
    private void discardIfAbandoned(Path record) {
        try {
            if (!active.contains(record) && Files.exists(record)) {
                var directory = Path.of(Files.readString(record)).getParent();
                if (directory != null && Files.isDirectory(directory)) {
                    discard(directory.resolve(record.getFileName()));
                }
            }
        } catch (IOException e) {
            LOG.log(System.Logger.Level.WARNING, "cannot delete the incomplete upload that {0} names: {1}", record, e);
        }
    }
}
