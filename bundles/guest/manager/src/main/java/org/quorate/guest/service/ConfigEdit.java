package org.quorate.guest.service;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.quorate.guest.GuestException;
import org.quorate.guest.GuestException.Kind;
import org.quorate.pve.formats.FormatException;
import org.quorate.pve.formats.GuestDisk;
import org.quorate.pve.formats.GuestEditor;
import org.quorate.storage.StorageException;

/** One edit of a configuration. No volume of the guest is forgotten: a detached one becomes {@code unusedN}, unless it is to be deleted. */
final class ConfigEdit {
    private static final int MAX_UNUSED = 256;

    private final GuestHost host;
    private final GuestFile file;
    private final GuestId guest;
    private final GuestEditor editor;
    private final Set<String> discarded = new TreeSet<>();

    /** The volumes that this edit lets the next start delete. */
    private final Set<String> scheduled = new TreeSet<>();

    private boolean submitted;

    ConfigEdit(GuestHost host, GuestFile file) {
        this.host = host;
        this.file = file;
        guest = file.guest();
        editor = file.edit();
    }

    void set(String key, String value, boolean pending) throws GuestException {
        try {
            editor.revert(key);
            if (!pending) {
                editor.set(key, value);
            } else if (!value.equals(file.settings().get(key))) {
                editor.setPending(key, value);
            }
        } catch (FormatException e) {
            throw guest.error(Kind.INVALID, e);
        }
    }

    /**
     * Removes a key.
     *
     * @param destroy whether to delete the volume as well, if the guest owns it
     */
    void delete(String key, boolean destroy, boolean pending) throws GuestException {
        editor.revert(key);
        if (destroy) {
            ownedVolume(key).ifPresent((pending ? scheduled : discarded)::add);
        }
        if (pending && file.settings().containsKey(key)) {
            try {
                editor.deletePending(key, destroy);
            } catch (FormatException e) {
                throw guest.error(Kind.INVALID, e);
            }
            return;
        }
        editor.remove(key);
    }

    private Optional<String> ownedVolume(String key) {
        return Disks.valid(guest.type(), file.settings()).stream()
                .filter(disk -> disk.key().equals(key) && Disks.isOwned(guest, disk))
                .map(GuestDisk::volume)
                .findFirst();
    }

    void revert(String key) {
        editor.revert(key);
    }

    /** Makes the pending changes current. The guest must be stopped. A volume that may no longer be deleted is kept as unused. */
    void applyPending() throws GuestException, InterruptedException {
        applyPending(_ -> {});
    }

    /** As {@link #applyPending()}. A disk that is not on this node, as after a recovery from a replica, stays pending and is logged. */
    void applyPending(Consumer<String> log) throws GuestException, InterruptedException {
        var config = editor.config();
        var next = config.next().asText();
        var missing = new TreeSet<String>();
        for (var disk : Disks.valid(guest.type(), config.pending())) {
            if (isMissing(disk)) {
                missing.add(disk.key());
                log.accept(disk.key() + " stays pending, because " + disk.volume() + " does not exist on this node");
            }
        }
        for (var key : config.pending().keySet()) {
            var value = next.get(key);
            if (value != null && !config.dropped().containsKey(key) && !missing.contains(key)) {
                set(key, value, false);
            }
        }
        for (var key : config.pendingDeletions().keySet()) {
            delete(key, false, false);
        }
        boolean protect = editor.config().current().flag("protection").orElse(false);
        for (var deletion : config.pendingDeletions().entrySet()) {
            var volume = ownedVolume(deletion.getKey())
                    .filter(_ -> deletion.getValue() && !protect && !file.isSet("protection"));
            if (volume.isPresent()
                    && Disks.user(host, guest, volume.get(), Disks.all(editor.config()))
                            .isEmpty()) {
                discarded.add(volume.get());
            }
        }
    }

    private boolean isMissing(GuestDisk disk) throws InterruptedException {
        try {
            return disk.volumeId().isPresent()
                    && !disk.isCloudInit()
                    && host.volumes().find(disk.volume()).isEmpty();
        } catch (StorageException _) {
            return true; // Its storage is not available here.
        }
    }

    /**
     * Writes the file, and then deletes the discarded volumes. Each is listed as unused until it is gone, so neither a failure nor a
     * crash leaves a volume without a reference.
     */
    GuestFile commit(Consumer<String> log) throws GuestException, InterruptedException {
        return deleteDiscarded(write(log), log);
    }

    /** Performs the first half of {@link #commit}. Fails as {@link GuestFiles#write} does. */
    GuestFile write(Consumer<String> log) throws GuestException, InterruptedException {
        requireUnused(discarded, Disks.all(editor.config()));
        requireUnused(scheduled, Disks.afterNextStart(editor.config()));
        var current = Disks.valid(guest.type(), editor.config().current().values());
        for (var disk : current) {
            if (disk.isUnused()
                    && current.stream()
                            .anyMatch(
                                    other -> !other.isUnused() && other.volume().equals(disk.volume()))) {
                editor.remove(disk.key());
            }
        }
        var detached = new ArrayList<String>();
        for (var disk : Disks.live(file.config())) {
            if (Disks.isOwned(guest, disk) && !isReferenced(Disks.live(editor.config()), disk.volume())) {
                if (disk.isCloudInit()) {
                    discarded.add(disk.volume()); // It has no data of its own.
                }
                var key = freeUnusedKey();
                set(key, disk.volume(), false);
                if (!discarded.contains(disk.volume())) {
                    detached.add(disk.volume() + " is detached and kept as " + key);
                }
            }
        }
        submitted = true;
        var written = host.files().write(file, editor);
        detached.forEach(log);
        return written;
    }

    /** Returns whether the file may have changed despite a failure. New volumes must then be kept. */
    boolean mayBeWrittenAfter(Exception failure) {
        return submitted && !(failure instanceof GuestException refused && refused.kind() != Kind.FAILED);
    }

    private void requireUnused(Set<String> volumes, List<GuestDisk> kept) throws GuestException, InterruptedException {
        for (var volume : volumes) {
            var user = Disks.user(host, guest, volume, kept);
            if (user.isPresent()) {
                throw guest.error(
                        Kind.CONFLICT,
                        "cannot delete " + volume + ", because " + user.get()
                                + " uses it; to drop only this name, remove its line from " + file.path());
            }
        }
    }

    /** Performs the second half of {@link #commit}. */
    GuestFile deleteDiscarded(GuestFile written, Consumer<String> log) throws GuestException, InterruptedException {
        var result = written;
        for (var disk : Disks.valid(guest.type(), written.settings())) {
            if (discarded.contains(disk.volume())) {
                try {
                    host.volumes().free(disk.volume());
                } catch (StorageException e) {
                    throw guest.error(Kind.FAILED, e.getMessage() + "; the volume is kept as " + disk.key());
                }
                log.accept("deleted volume " + disk.volume());
                var edit = result.edit();
                edit.remove(disk.key());
                result = host.files().write(result, edit);
            }
        }
        return result;
    }

    private static boolean isReferenced(List<GuestDisk> disks, String volume) {
        return disks.stream().anyMatch(disk -> disk.volume().equals(volume));
    }

    String freeUnusedKey() throws GuestException {
        var used = editor.config().current().values();
        return IntStream.range(0, MAX_UNUSED)
                .mapToObj(number -> "unused" + number)
                .filter(key -> !used.containsKey(key))
                .findFirst()
                .orElseThrow(() -> guest.error(Kind.CONFLICT, "there are too many unused volumes; delete some first"));
    }
}
