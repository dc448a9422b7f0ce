package org.quorate.simulator.disk;

import java.util.function.Consumer;
import org.quorate.quorum.disk.lease.LeaseProtocol;
import org.quorate.simulator.world.Chance;

/** One machine's connection to a disk. A request takes effect at some time between its start and its completion. */
final class DiskPath {
    /** Only the bytes that the protocol uses. */
    static final int SECTOR_BYTES = 64;

    private final DiskWorld world;
    private final Chance chance;
    byte[] disk;
    long slowUntil;
    long lostUntil;

    DiskPath(DiskWorld world, Chance chance, byte[] disk) {
        this.world = world;
        this.chance = chance;
        this.disk = disk;
    }

    /** Reads the sectors in two parts, at different times. */
    void read(Consumer<byte[]> done, Runnable failed) {
        if (world.now() < lostUntil) {
            world.after(latency(), failed);
            return;
        }
        var area = new byte[disk.length];
        int split = chance.below(8) * SECTOR_BYTES;
        world.after(latency(), () -> {
            System.arraycopy(disk, 0, area, 0, split);
            world.after(latency(), () -> {
                System.arraycopy(disk, split, area, split, disk.length - split);
                world.after(latency(), () -> done.accept(area));
            });
        });
    }

    void write(LeaseProtocol.Write write, Runnable done, Runnable failed) {
        world.after(latency(), () -> {
            if (world.now() >= lostUntil) {
                store(write, SECTOR_BYTES);
                world.after(latency(), done);
                return;
            }
            if (chance.oneIn(2)) {
                int bytes = chance.oneIn(2) ? SECTOR_BYTES : chance.below(SECTOR_BYTES);
                world.after(chance.magnitude(1, 4L * DiskWorld.TIMEOUT_MILLIS), () -> store(write, bytes));
            }
            failed.run();
        });
    }

    private void store(LeaseProtocol.Write write, int bytes) {
        System.arraycopy(write.content(), 0, disk, write.sector() * SECTOR_BYTES, bytes);
    }

    private long latency() {
        return world.now() < slowUntil ? chance.magnitude(20, 3L * DiskWorld.TIMEOUT_MILLIS) : chance.between(0, 5);
    }
}
