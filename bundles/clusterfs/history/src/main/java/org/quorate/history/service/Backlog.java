package org.quorate.history.service;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.quorate.spi.history.PlacedEntry;
import org.quorate.spi.history.TreeStep;

/**
 * Steps that wait to be written. Bounded: where the disk does not follow, changes in a row become one, with what each path is
 * after the last of them. So the tree never waits for its history. Thread safe.
 */
final class Backlog {
    private static final int MAX_STEPS = 50_000;
    private static final long MAX_BYTES = 16 << 20;

    /** So much is written without waiting for more: what lives through several collections of young objects costs full ones. */
    private static final long MANY_BYTES = 1 << 20;

    /** Likewise; of small changes it is their number that takes the memory. */
    private static final int MANY_STEPS = 3000;

    /**
     * A step.
     *
     * @param several whether it stands for more changes than the one that it names
     */
    record Waiting(TreeStep step, boolean several) {}

    private final Pieces pieces = new Pieces();
    private List<Waiting> steps = new ArrayList<>();

    /** Whether a waiting step decides if a losing copy gets a snapshot: it is no plain change, or the first of a node that is alone. */
    private boolean decisive;

    private boolean alone;
    private long bytes;
    private long added;
    private long taken;
    private long written;
    private boolean urgent;
    private boolean closed;

    synchronized void add(TreeStep step) {
        if (steps.isEmpty()) {
            notifyAll();
        }
        added++;
        if (step instanceof TreeStep.Made made) {
            bytes += pieces.add(steps, made);
            decisive |= made.alone() != alone;
            alone = made.alone();
        } else {
            pieces.clear();
            steps.add(new Waiting(step, false));
            decisive = true;
            alone = false;
        }
        if (steps.size() > MAX_STEPS || bytes > MAX_BYTES) {
            shorten();
            urgent = true;
        }
        if (urgent || decisive || isMuch()) {
            notifyAll();
        }
    }

    private boolean isMuch() {
        return bytes > MANY_BYTES || steps.size() > MANY_STEPS;
    }

    /** Writing failed: all of it waits again, before what came meanwhile. */
    synchronized void putBack(List<Waiting> failed) {
        var all = new ArrayList<>(failed);
        all.addAll(steps);
        steps = all;
        shorten();
    }

    private void shorten() {
        var shorter = new ArrayList<Waiting>();
        var row = new ArrayList<Waiting>();
        for (var waiting : steps) {
            if (waiting.step() instanceof TreeStep.Made) {
                row.add(waiting);
            } else {
                end(row, shorter);
                shorter.add(waiting);
            }
        }
        end(row, shorter);
        steps = shorter;
        pieces.clear();
        bytes = 0;
    }

    private static void end(List<Waiting> row, List<Waiting> shorter) {
        if (row.size() > 1) {
            shorter.add(new Waiting(together(row), true));
        } else {
            shorter.addAll(row);
        }
        row.clear();
    }

    /** Changes in a row as one: of each path, what the last of them made of it. */
    private static TreeStep together(List<Waiting> row) {
        var after = row.getLast().step().after();
        boolean alone = false;
        var put = new LinkedHashMap<String, PlacedEntry>();
        var removed = new LinkedHashMap<String, PlacedEntry>();
        for (var waiting : row) {
            if (waiting.step() instanceof TreeStep.Made made) {
                made.removed().forEach(placed -> {
                    put.remove(placed.path());
                    removed.put(placed.path(), placed);
                });
                made.put().forEach(placed -> {
                    removed.remove(placed.path());
                    put.put(placed.path(), placed);
                });
                alone = made.alone();
            }
        }
        return new TreeStep.Made(
                after, List.copyOf(put.values()), List.copyOf(removed.values()), alone, Optional.empty());
    }

    /** Has written what waits now; false if it is not done in that time. */
    synchronized boolean flush(long millis) throws InterruptedException {
        long wanted = added;
        long end = System.nanoTime() + millis * 1_000_000;
        urgent |= written < wanted;
        notifyAll();
        for (long left = millis; written < wanted && left > 0; left = (end - System.nanoTime()) / 1_000_000) {
            wait(left);
        }
        return written >= wanted;
    }

    /** Ends the wait of {@link #take} or {@link #pause}. */
    synchronized void wake() {
        urgent = true;
        notifyAll();
    }

    /** What was taken last is in the file. */
    synchronized void written() {
        written = taken;
        notifyAll();
    }

    synchronized void close() {
        closed = true;
        notifyAll();
    }

    synchronized boolean isClosed() {
        return closed;
    }

    /**
     * Returns the waiting steps, unless they are few: then it waits for more. Empty after closing.
     *
     * @param companyMillis the minimum wait for more steps
     * @param intervalMillis the minimum time until the return, unless a step is decisive
     */
    synchronized List<Waiting> take(long companyMillis, long intervalMillis) throws InterruptedException {
        long began = System.nanoTime();
        while (steps.isEmpty() && !urgent && !closed) {
            wait();
        }
        await(companyMillis, () -> urgent || closed || isMuch());
        await(intervalMillis - (System.nanoTime() - began) / 1_000_000, () -> urgent || closed || isMuch() || decisive);
        pieces.clear();
        decisive = false;
        var all = steps;
        steps = new ArrayList<>();
        bytes = 0;
        taken = added;
        urgent = false;
        return all;
    }

    /** Until the time is over, or somebody is in a hurry. */
    synchronized void pause(long millis) throws InterruptedException {
        await(millis, () -> urgent || closed);
    }

    private synchronized void await(long millis, BooleanSupplier over) throws InterruptedException {
        long end = System.nanoTime() + millis * 1_000_000;
        for (long left = millis; left > 0 && !over.getAsBoolean(); left = (end - System.nanoTime()) / 1_000_000) {
            wait(left);
        }
    }
}
