package org.quorate.simulator.node;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.quorate.clusterfs.merge.Lineage;
import org.quorate.clusterfs.tree.Entry;
import org.quorate.clusterfs.tree.Tree;

/**
 * What survives the process: the ring id, the node's {@code corosync.conf}, and the rows of the tree. A commit is all or nothing; what survives a loss of
 * power as well is what was there when the disk was last forced.
 */
public final class Disk {
    private long ringSequence;
    private long reached;
    private @Nullable Lineage lineage;
    private String configuration = ConfigurationFollower.FIRST;
    private Map<Long, Entry> rows = new HashMap<>();

    /** Rows that were changed and not forced, as they were. */
    private final Map<Long, Optional<Entry>> unforced = new LinkedHashMap<>();

    /** The journal of temporary files, which is never synced. */
    private Map<Integer, Long> journal = Map.of();

    private int boots;
    private boolean full;
    private boolean slow;

    /** An old copy of the store. */
    public record Copy(Map<Long, Entry> rows) {}

    Disk() {
        format();
    }

    /** What was forced together. */
    record Forced(List<Entry> put, List<Entry> removed) {}

    /** An empty store, as a fresh one. */
    public void format() {
        rows = new HashMap<>();
        unforced.clear();
        rows.put(0L, Tree.empty().versionRow());
    }

    long ringSequence() {
        return ringSequence;
    }

    void persist(long sequence) {
        ringSequence = sequence;
    }

    @Nullable
    Lineage lineage() {
        return lineage;
    }

    /** Replaces the stored lineage atomically and durably. */
    void save(Lineage next) {
        lineage = next;
    }

    Map<Integer, Long> journal() {
        return journal;
    }

    void journal(Map<Integer, Long> next) {
        journal = next;
    }

    /** Returns how often the machine has lost power or was restored from an image. Its programs end then. */
    int boots() {
        return boots;
    }

    String configuration() {
        return configuration;
    }

    /** Written beside the old one, forced, and renamed. */
    void configure(String text) {
        configuration = text;
    }

    /** The rows, in no order. */
    public Collection<Entry> rows() {
        return List.copyOf(rows.values());
    }

    void commit(Map<Long, Optional<Entry>> changes, Entry root) {
        changes.forEach((inode, row) -> {
            beforeChange(inode);
            row.ifPresentOrElse(entry -> rows.put(inode, entry), () -> rows.remove(inode));
        });
        beforeChange(0L);
        rows.put(0L, root);
    }

    private void beforeChange(Long inode) {
        if (!unforced.containsKey(inode)) {
            unforced.put(inode, Optional.ofNullable(rows.get(inode)));
        }
    }

    /** Returns whether all commits would survive a loss of power. */
    public boolean isForced() {
        return unforced.isEmpty();
    }

    /** The highest version of the tree that was ever forced by a node that voted. */
    public long reached() {
        return reached;
    }

    void reach() {
        reached = root().version();
    }

    /** Returns the version of the last commit. */
    public long version() {
        return root().version();
    }

    void mark(long version) {
        reached = version;
    }

    private Entry root() {
        return rows.getOrDefault(0L, Tree.empty().root());
    }

    /** Whether the tree lacks what the node once had. */
    public boolean isOld() {
        return root().version() < reached;
    }

    Forced force() {
        var put = new ArrayList<Entry>();
        var removed = new ArrayList<Entry>();
        unforced.forEach((inode, before) -> {
            var row = rows.get(inode);
            if (row != null) {
                put.add(row);
            } else {
                before.ifPresent(removed::add);
            }
        });
        unforced.clear();
        return new Forced(put, removed);
    }

    // ---- faults

    boolean isFull() {
        return full;
    }

    /** Nothing more can be written, or it can again. */
    public void full(boolean now) {
        full = now;
    }

    /** What was not forced is as it was before. */
    public void losePower() {
        boots++;
        journal = Map.of();
        unforced.forEach(
                (inode, before) -> before.ifPresentOrElse(row -> rows.put(inode, row), () -> rows.remove(inode)));
        unforced.clear();
    }

    /** Returns whether the disk is neither full nor about to lose writes. */
    public boolean isHealthy() {
        return !full && !slow;
    }

    boolean isSlow() {
        return slow;
    }

    /** Reading and writing takes seconds, or not. */
    public void slow(boolean now) {
        slow = now;
    }

    /** A copy of the store as it is. */
    public Copy copy() {
        return new Copy(new HashMap<>(rows));
    }

    /**
     * The copy in place of what there is. The numbers of the ring and of the highest version stay: a ring id that comes
     * twice is beyond what the protocol can tell, and their files are not what anybody restores.
     */
    public void restore(Copy copy) {
        rows = new HashMap<>(copy.rows());
        unforced.clear();
    }

    /** Returns an image of the whole disk, with what would survive a loss of power now. */
    public Disk image() {
        var image = new Disk();
        image.restoreAll(this);
        image.unforced.putAll(unforced);
        image.losePower();
        return image;
    }

    /** Replaces everything with an image, the node's state and configuration included. */
    public void restoreAll(Disk image) {
        restore(image.copy());
        boots++;
        journal = Map.of();
        ringSequence = image.ringSequence;
        reached = image.reached;
        lineage = image.lineage;
        configuration = image.configuration;
    }

    /** What can happen to a row. */
    public enum Damage {
        /** It is gone. */
        LOST,
        /** Its time is another. */
        TIME,
        /** Its version is higher; in row 0 that would make the tree win. */
        VERSION,
        /** A byte of its content is another, or it has one more. */
        CONTENT
    }

    /**
     * Damages a row. No damage undoes another.
     *
     * @param which any number; it chooses the row
     */
    public void damage(Damage damage, int which) {
        var inodes = rows.keySet().stream().sorted().toList();
        if (inodes.isEmpty()) {
            return;
        }
        var row = Objects.requireNonNull(rows.remove(inodes.get(Math.floorMod(which, inodes.size()))));
        switch (damage) {
            case LOST -> {}
            case TIME -> put(row, row.version(), row.mtimeSeconds() + 1, row.content());
            case VERSION -> put(row, row.version() + 1, row.mtimeSeconds(), row.content());
            case CONTENT -> {
                var content = Arrays.copyOf(row.content(), Math.max(1, row.size()));
                content[Math.floorMod(which, content.length)]++;
                put(row, row.version(), row.mtimeSeconds(), content);
            }
        }
    }

    private void put(Entry row, long version, int mtimeSeconds, byte[] content) {
        rows.put(
                row.inode(),
                Entry.row(
                        row.inode(),
                        row.parent(),
                        version,
                        row.writer(),
                        mtimeSeconds,
                        row.kind(),
                        row.name(),
                        content));
    }
}
