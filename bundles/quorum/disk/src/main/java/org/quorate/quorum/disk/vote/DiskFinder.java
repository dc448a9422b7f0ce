package org.quorate.quorum.disk.vote;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.quorum.disk.io.BlockDevice;
import org.quorate.quorum.disk.io.DeviceProbe;
import org.quorate.support.LocalFiles;

/** Opens the configured disk, by its path or by its label. */
record DiskFinder(BlockDevice.Opener opener, Path sysfs, Path dev) {
    static final DiskFinder SYSTEM = new DiskFinder(BlockDevice::open, Path.of("/sys/class/block"), Path.of("/dev"));

    /** These are never shared between nodes. */
    private static final String LOCAL = "(sr|fd|ram|zram|zd)[0-9].*";

    BlockDevice open(DiskSettings settings) throws IOException {
        var path = settings.options().device();
        return open(path.isPresent() ? Path.of(path.get()) : search(settings), settings);
    }

    /** Opens the device that a search has found, if that device still has the label. */
    Optional<BlockDevice> reopen(Path path, DiskSettings settings) throws IOException {
        return hasLabel(path, settings.options().label().orElseThrow())
                ? Optional.of(open(path, settings))
                : Optional.empty();
    }

    private BlockDevice open(Path path, DiskSettings settings) throws IOException {
        checkNotReplicated(path);
        var device = opener.open(path);
        try {
            settings.check(device.name(), DiskHeader.read(device));
            return device;
        } catch (IOException | RuntimeException e) {
            device.close();
            throw e;
        }
    }

    private Path search(DiskSettings settings) throws IOException {
        var label = settings.options().label().orElseThrow();
        var matches = new ArrayList<Path>();
        var refusal = settings.refused(
                "no block device", "has the label " + label, "attach the disk, or run 'pvecm qdisk setup DEVICE'");
        for (var path : candidates()) {
            if (hasLabel(path, label)) {
                try {
                    open(path, settings).close();
                    matches.add(path);
                } catch (IOException e) {
                    refusal = e;
                }
            }
        }
        if (matches.size() > 1) {
            throw settings.refused(
                    "the label " + label, "is on several devices: " + matches, "detach the copies, or set 'device'");
        }
        if (matches.isEmpty()) {
            throw refusal;
        }
        return matches.getFirst();
    }

    private static boolean hasLabel(Path path, String label) {
        try {
            for (long sectorBytes : List.of(512, 4096)) {
                var block = DeviceProbe.read(path, DiskHeader.SECTOR * sectorBytes);
                if (DiskHeader.decode(block).map(DiskHeader::label).equals(Optional.of(label))) {
                    return true;
                }
            }
            return false;
        } catch (IOException _) {
            return false; // empty, too small or unreadable
        }
    }

    /** Omits devices that another one is built on, such as the paths of a multipath device. */
    private List<Path> candidates() throws IOException {
        var found = new ArrayList<Path>();
        for (var entry : LocalFiles.list(sysfs)) {
            var name = entry.getFileName().toString();
            if (!name.matches(LOCAL) && !isHeld(entry) && !isHeld(entry.resolve("..")) && !isOnDrbd(entry)) {
                found.add(dev.resolve(name.replace('!', '/')));
            }
        }
        return found;
    }

    /** Refuses DRBD before it is opened, which could promote it. It passes every test until the network splits. */
    void checkNotReplicated(Path path) throws IOException {
        if (Files.exists(path)) {
            var real = path.toRealPath();
            if (real.startsWith(dev) && isOnDrbd(sysfs.resolve(real.getFileName()))) {
                throw new IOException(path + " is replicated by DRBD, so both halves of a split would get its vote;"
                        + " use a disk on shared storage, or a QDevice");
            }
        }
    }

    private static boolean isOnDrbd(Path entry) throws IOException {
        if (!Files.exists(entry)) {
            return false;
        }
        var real = entry.toRealPath();
        var lower = new ArrayList<>(LocalFiles.list(real.resolve("slaves")));
        if (Files.exists(real.resolve("partition"))) {
            lower.add(real.resolve(".."));
        }
        for (var device : lower) {
            if (isOnDrbd(device)) {
                return true;
            }
        }
        return real.getFileName().toString().matches("drbd[0-9]+");
    }

    private static boolean isHeld(Path entry) throws IOException {
        return !LocalFiles.list(entry.resolve("holders")).isEmpty();
    }
}
