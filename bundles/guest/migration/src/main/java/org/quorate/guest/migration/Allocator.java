package org.quorate.guest.migration;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.quorate.guest.GuestException;
import org.quorate.pve.formats.VolumeId;
import org.quorate.storage.StorageException;

/** Creates the target's copies. It records each name before it creates the volume, and never uses an existing volume. */
final class Allocator {
    private final Services services;
    private final Journal journal;
    private final Entry.Subject subject;
    private final List<String> originals;
    private final Consumer<String> log;

    /** Creates an allocator that gives no copy the ID of another one of the {@code originals}. */
    Allocator(Services services, Journal journal, Entry.Subject subject, List<String> originals, Consumer<String> log) {
        this.services = services;
        this.journal = journal;
        this.subject = subject;
        this.originals = originals;
        this.log = log;
    }

    /** Returns the ID of the new volume. */
    String allocate(Message request) throws GuestException, StorageException, IOException, InterruptedException {
        var original = VolumeId.parse(request.text("volume")).orElseThrow(() -> new IOException("invalid volume ID"));
        var storage = request.text("storage");
        var format = request.text("format");
        var id = original;
        if (request.optional("cloudinit").equals("true")) {
            id = storage.equals(original.storage())
                    ? original
                    : cloudInitId(services, storage, subject.guest(), format);
            services.volumes().free(id.toString()); // A recovery leaves one behind. It has only generated data.
        } else if (!storage.equals(original.storage())) {
            id = freeName(original, storage, format);
        } else if (!isFree(original.toString())) {
            if (request.flag("fixed")) {
                throw new StorageException(original + " already exists, and a snapshot or a pending change needs that"
                        + " name; rename or delete the volume on node " + services.self());
            }
            id = freeName(original, storage, format);
            log.accept(original + " already exists and stays untouched");
        }
        var before = entry();
        journal.save(before.withVolume(id.toString()));
        try {
            return services.volumes()
                    .allocate(
                            storage,
                            subject.guest(),
                            Optional.of(id.name()),
                            Optional.of(format),
                            request.number("bytes"))
                    .id();
        } catch (StorageException e) {
            journal.save(before); // If the name exists now, the volume is not ours.
            throw e;
        }
    }

    private boolean isFree(String volume) throws StorageException, IOException, InterruptedException {
        if (services.volumes().find(volume).isEmpty()) {
            return true;
        }
        var replicas = services.replicas().get();
        if (replicas.isEmpty()) {
            return false;
        }
        journal.save(entry().withReplica(volume));
        return replicas.get().setAside(subject.guest(), volume)
                && services.volumes().find(volume).isEmpty();
    }

    /** Returns whether a volume belongs to a template. */
    static boolean isBase(VolumeId id) {
        return id.name().matches("(.*/)?base(vol)?-[^/]+");
    }

    private VolumeId freeName(VolumeId original, String storage, String format)
            throws GuestException, StorageException, InterruptedException {
        for (int number = 0; ; number++) {
            var name = (isBase(original) ? "base-" : format.equals("subvol") ? "subvol-" : "vm-") + subject.guest()
                    + "-disk-" + number;
            var id = id(services, storage, subject.guest(), name, format);
            if (!originals.contains(id.toString())
                    && services.volumes().find(id.toString()).isEmpty()) {
                return id;
            }
        }
    }

    static VolumeId cloudInitId(Services services, String storage, long guest, String format) throws GuestException {
        return id(services, storage, guest, "vm-" + guest + "-cloudinit", format);
    }

    private static VolumeId id(Services services, String storage, long guest, String name, String format)
            throws GuestException {
        boolean files = services.view()
                .storages()
                .find(storage)
                .flatMap(definition -> definition.path())
                .isPresent();
        return new VolumeId(storage, files ? guest + "/" + name + "." + format : name);
    }

    private Entry entry() throws IOException {
        return journal.find(subject.token()).orElseThrow(() -> new IOException("the journal entry was deleted"));
    }
}
