package org.quorate.storage.driver;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Pattern;
import org.quorate.pve.formats.VolumeId;
import org.quorate.spi.storage.Allocation;
import org.quorate.spi.storage.StorageDriver;
import org.quorate.spi.storage.StorageLock;
import org.quorate.spi.storage.StorageSettings;
import org.quorate.storage.ListedVolume;
import org.quorate.storage.StorageException;
import org.quorate.storage.StorageUsage;
import org.quorate.storage.Volume;
import org.quorate.storage.driver.VolumeGroup.LogicalVolume;

/**
 * Keeps volumes in an LVM volume group, which all nodes may share. Every change of the group's metadata holds the storage's lock, and a
 * volume is active only on the nodes that use it.
 */
public final class LvmDriver implements StorageDriver {
    /** Marks a volume that may still contain the data of a deleted one. The name of the node that zeroes it follows. */
    private static final String NOT_ZEROED = "quorate-zeroing-on-";

    private static final Pattern NAME = Pattern.compile("(?:vm|base)-([1-9][0-9]{0,8})-[A-Za-z0-9_.+-]{1,100}");
    private static final String OWNER_TAG = "pve-vm-";

    private final StorageTools programs;
    private final String zeroingTag;

    /** Creates the driver of a node. */
    public LvmDriver(StorageTools programs, String node) {
        this.zeroingTag = NOT_ZEROED + node;
        this.programs = programs;
    }

    @Override
    public Optional<StorageUsage> usage(StorageSettings storage) throws StorageException, InterruptedException {
        return Optional.of(VolumeGroup.of(storage, programs).usage());
    }

    @Override
    public List<ListedVolume> list(StorageSettings storage) throws StorageException, InterruptedException {
        var group = VolumeGroup.of(storage, programs);
        return managed(storage, group).stream()
                .map(volume -> new ListedVolume(describe(storage, group, volume), volume.created()))
                .toList();
    }

    @Override
    public Optional<Volume> find(StorageSettings storage, String name) throws StorageException, InterruptedException {
        var group = VolumeGroup.of(storage, programs);
        return lookUp(storage, group, name).map(volume -> describe(storage, group, volume));
    }

    @Override
    public Volume allocate(StorageSettings storage, Allocation request, StorageLock lock)
            throws StorageException, InterruptedException {
        var group = VolumeGroup.of(storage, programs);
        validate(request);
        String name;
        try (var held = lock.acquire()) {
            var existing = group.volumes().stream().map(LogicalVolume::name).toList();
            name = request.name().orElseGet(() -> "vm" + DiskNames.firstFree(request.guest(), existing));
            if (existing.contains(name)) {
                throw new StorageException("volume " + name + " already exists; choose another name");
            }
            held.check();
            group.create(name, request.bytes(), List.of(OWNER_TAG + request.guest(), zeroingTag));
        }
        try {
            group.activate(name);
            group.zero(name);
            group.deactivate(name);
            try (var held = lock.acquire()) {
                held.check();
                group.change(name, "--deltag=" + zeroingTag);
            }
            return describe(storage, group, require(storage, group, name));
        } catch (StorageException | InterruptedException e) {
            try {
                remove(group, name, lock);
            } catch (StorageException cleanup) {
                throw new StorageException(
                        "the incomplete volume " + name + " remains; delete it with pvesm free. Zeroing: "
                                + Objects.requireNonNullElse(e.getMessage(), "interrupted") + ". Removal: "
                                + cleanup.getMessage(),
                        e);
            }
            throw e;
        }
    }

    private static void validate(Allocation request) throws StorageException {
        if (!request.format().orElse("raw").equals("raw")) {
            throw new StorageException(
                    "the format '" + request.format().orElseThrow() + "' is not supported on LVM; use raw");
        }
        if (request.name().isPresent()) {
            var name = NAME.matcher(request.name().get());
            if (!name.matches() || Long.parseLong(name.group(1)) != request.guest() || isQcow2(name.group())) {
                throw new StorageException("'" + request.name().get() + "' is not a name for a disk of guest "
                        + request.guest() + "; use a name such as vm-" + request.guest() + "-disk-0");
            }
        }
    }

    @Override
    public void activate(StorageSettings storage, String name) throws StorageException, InterruptedException {
        var group = VolumeGroup.of(storage, programs);
        if (require(storage, group, name).tags().stream().anyMatch(tag -> tag.startsWith(NOT_ZEROED))) {
            throw new StorageException(
                    "the allocation of volume " + name + " has not finished; wait for it, or delete the volume");
        }
        group.activate(name);
    }

    @Override
    public void deactivate(StorageSettings storage, String name) throws StorageException, InterruptedException {
        VolumeGroup.of(storage, programs).deactivate(valid(name));
    }

    @Override
    public void free(StorageSettings storage, String name, StorageLock lock)
            throws StorageException, InterruptedException {
        var group = VolumeGroup.of(storage, programs);
        var volume = lookUp(storage, group, name);
        if (volume.isEmpty()) {
            return;
        }
        if (volume.get().isOpen()) {
            throw new StorageException(
                    "volume " + name + " is open on this node; stop the guest or process that uses it");
        }
        for (var tag : volume.get().tags()) {
            if (tag.startsWith(NOT_ZEROED)
                    && !tag.equals(zeroingTag)) { // that node would overwrite the next user of the extents
                throw new StorageException(
                        "node " + tag.substring(NOT_ZEROED.length()) + " may still be zeroing volume " + name
                                + "; delete it on that node, or if that node is off, run: lvchange --deltag " + tag
                                + " " + group.name() + "/" + name);
            }
        }
        if (Keys.flag(storage, "saferemove", false)) {
            try (var held =
                    lock.acquire()) { // no data is destroyed without quorum, and no guest starts on a partly zeroed
                // volume
                held.check();
                group.change(name, "--addtag=" + zeroingTag);
            }
            group.activate(name);
            group.zero(name);
        }
        remove(group, name, lock);
    }

    private static void remove(VolumeGroup group, String name, StorageLock lock)
            throws StorageException, InterruptedException {
        group.deactivate(name);
        try (var held = lock.acquire()) {
            held.check();
            group.remove(name);
        }
    }

    /** Returns the volumes of guests. The group can also hold others, such as the host's root file system. */
    private static List<LogicalVolume> managed(StorageSettings storage, VolumeGroup group)
            throws StorageException, InterruptedException {
        boolean taggedOnly = Keys.flag(storage, "tagged_only", false);
        return group.volumes().stream()
                .filter(volume -> NAME.matcher(volume.name()).matches() && !volume.isThin())
                .filter(volume -> !taggedOnly || volume.tags().stream().anyMatch(tag -> tag.startsWith(OWNER_TAG)))
                .toList();
    }

    private static Optional<LogicalVolume> lookUp(StorageSettings storage, VolumeGroup group, String name)
            throws StorageException, InterruptedException {
        valid(name);
        return managed(storage, group).stream()
                .filter(volume -> volume.name().equals(name))
                .findFirst();
    }

    private static LogicalVolume require(StorageSettings storage, VolumeGroup group, String name)
            throws StorageException, InterruptedException {
        return lookUp(storage, group, name)
                .orElseThrow(() -> new StorageException("volume " + name + " does not exist; check pvesm list"));
    }

    private static String valid(String name) throws StorageException {
        if (!NAME.matcher(name).matches()) {
            throw new StorageException("'" + name + "' is not a volume name; use a name such as vm-100-disk-0");
        }
        return name;
    }

    /** Proxmox VE creates such volumes with {@code snapshot-as-volume-chain}. */
    private static boolean isQcow2(String name) {
        return name.endsWith(".qcow2");
    }

    private static Volume describe(StorageSettings storage, VolumeGroup group, LogicalVolume volume) {
        var id = new VolumeId(storage.id(), volume.name());
        return new Volume(
                id.toString(),
                group.device(volume.name()),
                isQcow2(volume.name()) ? "qcow2" : "raw",
                StorageDirectory.IMAGES,
                volume.bytes(),
                OptionalLong.of(id.owner().orElseThrow()),
                storage.shared());
    }
}
