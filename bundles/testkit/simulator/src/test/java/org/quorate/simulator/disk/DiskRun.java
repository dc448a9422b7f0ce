package org.quorate.simulator.disk;

import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.quorate.simulator.world.Chance;

/** Injects random faults into a {@link DiskWorld}. */
public final class DiskRun {
    private static final int TIMEOUT = DiskWorld.TIMEOUT_MILLIS;
    private static final int FAULTS = 40;

    private DiskRun() {}

    /** Returns the first seed in which two sides are quorate, or 0. Takes names, for a mutant's class loader. */
    public static long hunt(String faults, int seeds) {
        var classes = Arrays.stream(faults.split(",")).map(DiskFault::valueOf).toList();
        for (long seed = 1; seed <= seeds; seed++) {
            try {
                run(seed, classes);
            } catch (IllegalStateException e) {
                if (!String.valueOf(e.getMessage()).startsWith(DiskWorld.TWO_SIDES)) {
                    throw e;
                }
                return seed;
            }
        }
        return 0;
    }

    /** Returns the world after the faults. */
    static DiskWorld run(long seed, List<DiskFault> faults) {
        var chance = new Chance(seed, -1);
        int size = List.of(2, 2, 2, 3, 4, 4, 6).get(chance.below(7));
        boolean copied = faults.contains(DiskFault.COPIED_DISK) && chance.oneIn(4);
        var world = new DiskWorld(seed, size, !copied && chance.oneIn(2));
        if (copied) {
            var copy = world.paths.getFirst().disk.clone();
            world.paths.subList(0, 1 + chance.below(size - 1)).forEach(path -> path.disk = copy);
        }
        for (int i = 0; i < FAULTS; i++) {
            inject(world, faults.get(chance.below(faults.size())), chance);
            world.run(chance.magnitude(100, 5L * TIMEOUT));
        }
        return world;
    }

    private static void inject(DiskWorld world, DiskFault fault, Chance chance) {
        int machine = chance.below(world.nodes.size());
        var node = world.nodes.get(machine);
        long millis = chance.magnitude(200, 6L * TIMEOUT);
        long until = world.now() + millis;
        switch (fault) {
            case PARTITION -> {
                int size = world.sides.length;
                switch (chance.below(4)) {
                    case 0 -> Arrays.fill(world.sides, 0);
                    case 1 -> Arrays.setAll(world.sides, _ -> chance.below(3));
                    default -> Arrays.setAll(world.sides, i -> (i + machine) % size * 2 / size);
                }
            }
            case RESTART -> {
                node.stopping = true;
                node.alive &= chance.oneIn(2);
                world.after(millis, () -> world.start(machine));
            }
            case PAUSE -> node.pausedUntil = until;
            case SLOW_DISK -> world.paths.get(machine).slowUntil = until;
            case LOST_DISK -> world.paths.get(machine).lostUntil = until;
            case DEAD_DISK -> world.paths.forEach(path -> path.lostUntil = until);
            case HEURISTICS -> node.fit = !node.fit;
            case COPIED_DISK -> {}
        }
    }

    /** Ends all faults except a copied disk, and returns whether all nodes have the same disk. */
    static boolean heal(DiskWorld world) {
        Arrays.fill(world.sides, 0);
        world.run(30L * TIMEOUT); // the last request to a slow disk
        for (int machine = 0; machine < world.sides.length; machine++) {
            world.start(machine);
            world.nodes.get(machine).fit = true;
        }
        world.run(6L * TIMEOUT);
        return Set.copyOf(world.paths.stream().map(path -> path.disk).toList()).size() == 1;
    }
}
