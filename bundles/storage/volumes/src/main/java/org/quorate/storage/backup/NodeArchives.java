package org.quorate.storage.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.access.Caller;
import org.quorate.input.IoErrors;
import org.quorate.node.NodeIdentity;
import org.quorate.pve.formats.FormatException;
import org.quorate.pve.formats.Retention;
import org.quorate.pve.formats.StorageDefinition;
import org.quorate.pve.formats.VolumeId;
import org.quorate.pve.view.ClusterView;
import org.quorate.storage.BackupArchives;
import org.quorate.storage.StorageException;
import org.quorate.storage.Storages;
import org.quorate.storage.Volume;
import org.quorate.storage.Volumes;
import org.quorate.storage.driver.ArchiveFile;
import org.quorate.support.DurableFiles;
import org.quorate.tree.ClusterLock;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeException;

/** Maintains the archives on the storage of this node. Deletes them through {@link Storages}, whose guards apply. */
@Component(service = {BackupArchives.class, NodeArchives.class})
public final class NodeArchives implements BackupArchives {
    private static final String BACKUP = "backup";
    private static final String MAX_PROTECTED = "max-protected-backups";
    private static final long TENANT_MAX_PROTECTED = 5;
    private static final Duration LOCK_TIMEOUT = Duration.ofMinutes(3);

    private final Volumes volumes;
    private final Storages storages;
    private final ClusterTree tree;
    private final String node;
    private final InstantSource clock;

    /** Selects the archives of one type of guest, or of one guest. */
    public record Selection(Optional<String> type, Optional<Long> guest) {
        boolean accepts(ArchiveName name) {
            return type.orElse(name.type()).equals(name.type()) && guest.orElse(name.guest()) == name.guest();
        }
    }

    /**
     * What pruning would do with an archive.
     *
     * @param mark {@code keep}, {@code remove}, {@code protected}, or {@code renamed} if the name is not standard
     */
    public record Verdict(Volume volume, String type, Instant time, String mark) {}

    /** Creates the service without accessing any storage. */
    @Activate
    public NodeArchives(
            @Reference Volumes volumes,
            @Reference Storages storages,
            @Reference ClusterTree tree,
            @Reference NodeIdentity self) {
        this(volumes, storages, tree, self.name(), InstantSource.system());
    }

    /** Creates the service with another clock. */
    public NodeArchives(Volumes volumes, Storages storages, ClusterTree tree, String node, InstantSource clock) {
        this.volumes = volumes;
        this.storages = storages;
        this.tree = tree;
        this.node = node;
        this.clock = clock;
    }

    @Override
    public void protect(Caller caller, String volume, boolean protect) throws StorageException, InterruptedException {
        var storage = definition(storageOf(volume));
        try (var _ = lock(storage, volume)) {
            var archive = require(volume);
            var file = new ArchiveFile(archive.path());
            if (protect && !file.isProtected()) {
                requireBelowLimit(caller, storage, archive);
            }
            file.setProtected(protect);
        } catch (IOException e) {
            throw new StorageException("cannot change the protection of " + volume + ": " + IoErrors.describe(e), e);
        }
    }

    private void requireBelowLimit(Caller caller, StorageDefinition storage, Volume archive)
            throws StorageException, InterruptedException {
        boolean administrator = caller.isRoot() || caller.may("Datastore.Allocate", "/storage/" + storage.id());
        long limit = storage.values().get(MAX_PROTECTED) instanceof Long configured
                ? configured
                : administrator ? -1 : TENANT_MAX_PROTECTED;
        if (limit >= 0
                && volumes.list(storage.id()).stream()
                                .filter(other -> other.content().equals(BACKUP)
                                        && other.owner().equals(archive.owner())
                                        && new ArchiveFile(other.path()).isProtected())
                                .count()
                        >= limit) {
            throw new StorageException("cannot protect " + archive.id() + ": its guest has reached the limit of "
                    + limit + " protected backups on this storage; unprotect another, or raise " + MAX_PROTECTED);
        }
    }

    @Override
    public void setNotes(String volume, String notes) throws StorageException, InterruptedException {
        if (notes.getBytes(UTF_8).length > ArchiveFile.MAX_NOTES_BYTES) {
            throw new StorageException(
                    "the notes of " + volume + " exceed " + ArchiveFile.MAX_NOTES_BYTES + " bytes; shorten them");
        }
        try {
            new ArchiveFile(require(volume).path()).setNotes(notes);
        } catch (IOException e) {
            throw new StorageException("cannot write the notes of " + volume + ": " + IoErrors.describe(e), e);
        }
    }

    @Override
    public void pruneAfter(String archive, Optional<String> retention, Consumer<String> log)
            throws StorageException, InterruptedException {
        var name = ArchiveName.parse(fileName(archive))
                .orElseThrow(() -> new StorageException(archive + " does not have the standard name of an archive"));
        var guest = new Selection(Optional.of(name.type()), Optional.of(name.guest()));
        var given = retention.isPresent() ? Optional.of(parse(retention.get())) : Optional.<Retention>empty();
        if (archive.startsWith("/")) {
            var directory = Objects.requireNonNull(Path.of(archive).getParent());
            new Pruning(directory, directory + "/", given.orElse(Retention.KEEP_ALL), now())
                    .run(guest::accepts, name.file(), inDirectory(directory), log);
        } else {
            prune(storageOf(archive), given, guest::accepts, name.file(), log);
        }
    }

    /** Prunes a storage with a retention, or else with its own. */
    public void prune(String storage, Optional<Retention> retention, Selection selection, Consumer<String> log)
            throws StorageException, InterruptedException {
        prune(storage, retention, selection::accepts, "", log);
    }

    private void prune(
            String id,
            Optional<Retention> retention,
            Predicate<ArchiveName> selected,
            String spared,
            Consumer<String> log)
            throws StorageException, InterruptedException {
        var storage = definition(id);
        var pruning = pruning(storage, retention);
        if (pruning.retention().keepsAll()) {
            return;
        }
        Pruning.Remover remover = (file, condition) -> {
            var volume = pruning.prefix() + file;
            try (var _ = lock(storage, volume)) {
                boolean obsolete = condition.holds();
                if (obsolete) {
                    storages.freeUnused(volume);
                }
                return obsolete;
            }
        };
        pruning.run(selected, spared, remover, log);
    }

    private static Pruning.Remover inDirectory(Path directory) {
        return (file, condition) -> {
            var path = directory.resolve(file);
            boolean removed = condition.holds() && DurableFiles.delete(path);
            if (Files.notExists(path)) {
                new ArchiveFile(path).deleteAttributes();
            }
            return removed;
        };
    }

    /** Returns what {@link #prune} would do with each selected archive, ordered by volume ID. */
    public List<Verdict> preview(String storage, Optional<Retention> retention, Selection selection)
            throws StorageException, InterruptedException {
        var pruning = pruning(definition(storage), retention);
        var obsolete = new HashSet<String>();
        for (var names : pruning.guests(selection::accepts).values()) {
            obsolete.addAll(pruning.obsolete(names));
        }
        var verdicts = new ArrayList<Verdict>();
        for (var listed : storages.content(storage)) {
            var volume = listed.volume();
            var file = fileName(volume.id());
            var name = ArchiveName.parse(file);
            if (!volume.content().equals(BACKUP)) {
                continue;
            }
            if (name.isPresent() && selection.accepts(name.get())) {
                var mark = new ArchiveFile(volume.path()).isProtected()
                        ? "protected"
                        : obsolete.contains(file) ? "remove" : "keep";
                var time = name.get().time().atZone(ZoneId.systemDefault()).toInstant();
                verdicts.add(new Verdict(volume, name.get().type(), time, mark));
            } else if (name.isEmpty()
                    && selection.type().isEmpty()
                    && selection.guest().stream().allMatch(id -> volume.owner().orElse(0) == id)) {
                verdicts.add(new Verdict(volume, "unknown", listed.time(), "renamed"));
            }
        }
        return verdicts;
    }

    /** Returns the given retention, or else that of a storage. */
    public Retention retention(String storage, Optional<Retention> given) throws StorageException {
        try {
            return given.isPresent()
                    ? given.get()
                    : Retention.of(definition(storage).section().properties()).orElse(Retention.KEEP_ALL);
        } catch (FormatException e) {
            throw new StorageException(
                    "storage '" + storage + "': " + e.getMessage() + "; correct it with 'pvesm set'", e);
        }
    }

    private Pruning pruning(StorageDefinition storage, Optional<Retention> given)
            throws StorageException, InterruptedException {
        return new Pruning(
                volumes.directory(storage.id(), BACKUP),
                storage.id() + ":" + BACKUP + "/",
                retention(storage.id(), given),
                now());
    }

    /** Excludes a change of the protection of a guest's archives while one is being pruned. */
    private ClusterLock lock(StorageDefinition storage, String volume) throws StorageException, InterruptedException {
        var guest = VolumeId.parse(volume).flatMap(VolumeId::owner).orElse(0L);
        try {
            return tree.lock("archives-" + guest, LOCK_TIMEOUT);
        } catch (TreeException e) {
            throw new StorageException(
                    "cannot lock the archives on storage '" + storage.id() + "': " + e.getMessage(), e);
        }
    }

    private Volume require(String volume) throws StorageException, InterruptedException {
        var found = volumes.find(volume)
                .orElseThrow(() ->
                        new StorageException("volume " + volume + " does not exist on " + node + "; check its name"));
        if (!found.content().equals(BACKUP)) {
            throw new StorageException("volume " + volume + " is not a backup; only backups have notes and protection");
        }
        return found;
    }

    private StorageDefinition definition(String id) throws StorageException {
        return ClusterView.of(tree)
                .storages()
                .find(id)
                .orElseThrow(
                        () -> new StorageException("storage '" + id + "' does not exist; define it in storage.cfg"));
    }

    private LocalDateTime now() {
        return LocalDateTime.ofInstant(clock.instant(), ZoneId.systemDefault());
    }

    private static Retention parse(String text) throws StorageException {
        try {
            return Retention.parse(text);
        } catch (FormatException e) {
            throw new StorageException(String.valueOf(e.getMessage()), e);
        }
    }

    private static String storageOf(String volume) throws StorageException {
        return VolumeId.parse(volume)
                .orElseThrow(() -> new StorageException("'" + volume + "' is not a volume ID; use STORAGE:NAME"))
                .storage();
    }

    private static String fileName(String archive) {
        return archive.substring(archive.lastIndexOf('/') + 1);
    }
}
