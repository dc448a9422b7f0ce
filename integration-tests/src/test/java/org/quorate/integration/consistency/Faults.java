package org.quorate.integration.consistency;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.locks.LockSupport;
import org.quorate.integration.corosync.EngineCluster;

/** What goes wrong: one thing after the other, sometimes before the cluster is whole again. One seed gives one list. */
final class Faults {
    static final int NODES = 3;

    /** The node whose home is on the {@link SmallDisk}. */
    static final int SMALL = 3;

    private static final int MIN_MILLIS = 100;
    private static final int MAX_MILLIS = 7000;

    private enum Fault {
        KILL,
        PAUSE,
        CUT_OFF,
        CUT_LINK,
        FILL_DISK
    }

    private final EngineCluster cluster;
    private final SmallDisk disk;
    private final Random random;
    private final long beginNanos;
    private final AtomicIntegerArray starts = new AtomicIntegerArray(NODES + 1);
    private final List<String> log = new ArrayList<>();
    private int count;

    Faults(EngineCluster cluster, SmallDisk disk, Random random, long beginNanos) {
        this.cluster = cluster;
        this.disk = disk;
        this.random = random;
        this.beginNanos = beginNanos;
    }

    int starts(int node) {
        return starts.get(node);
    }

    int count() {
        return count;
    }

    /** With the seconds since the beginning. */
    List<String> log() {
        return log;
    }

    /** Runs rounds until the time since the beginning has passed, and at least one. A round has each fault once, in random order. */
    void runFor(long nanos) throws IOException {
        var round = new ArrayList<>(List.of(Fault.values()));
        do {
            Collections.shuffle(round, random);
            for (var fault : round) {
                pass();
                inject(fault, 1 + random.nextInt(NODES));
            }
        } while (System.nanoTime() - beginNanos < nanos);
    }

    private void inject(Fault fault, int victim) throws IOException {
        count++;
        switch (fault) {
            case KILL -> kill(victim);
            case PAUSE -> {
                note("n" + victim + " is paused");
                cluster.node(victim).pause();
                pass();
                cluster.node(victim).resume();
                note("n" + victim + " is resumed");
            }
            case CUT_OFF -> cut(victim, List.of(victim % NODES + 1, (victim + 1) % NODES + 1));
            case CUT_LINK -> cut(victim, List.of(victim % NODES + 1));
            case FILL_DISK -> {
                note("the disk of n" + SMALL + " is full");
                disk.fill();
                pass();
                disk.makeRoom();
                kill(SMALL);
            }
        }
    }

    private void kill(int node) throws IOException {
        note("n" + node + " is killed");
        cluster.node(node).kill();
        pass();
        starts.incrementAndGet(node);
        cluster.node(node).start();
        note("n" + node + " is started");
    }

    private void cut(int node, List<Integer> others) {
        note("n" + node + " does not hear " + others);
        others.forEach(other -> cluster.network().cut(node, other));
        pass();
        cluster.network().heal();
        note("all hear each other");
    }

    private void pass() {
        long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(random.nextInt(MIN_MILLIS, MAX_MILLIS));
        for (long left = end - System.nanoTime(); left > 0; left = end - System.nanoTime()) {
            LockSupport.parkNanos(left);
        }
    }

    private void note(String what) {
        log.add("%.3f %s".formatted((System.nanoTime() - beginNanos) / 1e9, what));
    }
}
