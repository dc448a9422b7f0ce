package org.quorate.clusterfs.replica;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.quorate.clusterfs.tree.MalformedException;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.clusterfs.tree.TreeIndex;
import org.quorate.clusterfs.tree.TreeSummary;
import org.quorate.clusterfs.wire.Ancestry;
import org.quorate.clusterfs.wire.Epoch;
import org.quorate.clusterfs.wire.Frame;

/**
 * Collects the members' descriptions of their copies.
 *
 * <p>pmxcfs sends its state, an index of 40 bytes for each entry, and waits for those of all members. Other members begin with a summary.
 * If all have sent one, the leader is known, and only one state of each other copy is needed. As soon as a state arrives without a summary,
 * the round is <em>full</em>: every member sends its state.
 *
 * <p>A silent member must not block the others. A timer would expire at a different place in the order on each member, so the timeout is a
 * message: the process that started the round starts it again after {@link #TIMEOUT_SECONDS}. The round is then full, and complete without
 * the members that stayed silent. pmxcfs answers the second start like any other.
 */
final class StateRound {
    /** The largest copy that the defaults allow has an index of 10 MiB; 32 of them take this long at 10 MiB/s. */
    static final int TIMEOUT_SECONDS = 30;

    /** A group message holds at most 64 MiB. Two are enough for the largest index. */
    private static final int MAX_STATE_BYTES = (64 << 20) - 1024;

    private final List<Member> members;
    private final SortedMap<Member, TreeSummary> summaries = new TreeMap<>();
    private final SortedMap<Member, Ancestry> ancestries = new TreeMap<>();
    private final SortedMap<Member, Long> offers = new TreeMap<>();
    private final SortedMap<Member, Long> snapshots = new TreeMap<>();
    private final SortedMap<Member, byte[]> states = new TreeMap<>();
    private final SortedMap<Member, byte[]> heads = new TreeMap<>();
    private final SortedSet<Member> silent = new TreeSet<>();
    private @Nullable Epoch epoch;
    private @Nullable Tree presented;
    private boolean repeated;
    private boolean stateSent;

    StateRound(List<Member> members) {
        this.members = members;
    }

    void begin(Epoch next) {
        boolean again = epoch != null
                && epoch.isOfSameProcess(next)
                && next.timeSeconds() - epoch.timeSeconds() >= TIMEOUT_SECONDS
                && !(summaries.isEmpty() && states.isEmpty() && ancestries.isEmpty());
        if (again) {
            // A member that has answered the first start may be waiting for the silent one.
            missing().stream()
                    .filter(member -> repeated || !(summaries.containsKey(member) || ancestries.containsKey(member)))
                    .forEach(silent::add);
            repeated = true;
        }
        epoch = next;
        summaries.clear();
        ancestries.clear();
        offers.clear();
        snapshots.clear();
        heads.clear();
        states.clear();
        presented = null;
        stateSent = false;
    }

    @Nullable
    Epoch epoch() {
        return epoch;
    }

    /** The first summary of a member counts. */
    void add(Member member, TreeSummary summary) {
        summaries.putIfAbsent(member, summary);
    }

    /** Takes a member's ancestry. It counts only before the member's summary, on which the choice of the leader may rest. */
    void add(Member member, Ancestry ancestry) {
        if (!summaries.containsKey(member)) {
            ancestries.putIfAbsent(member, ancestry);
        }
    }

    /** Returns the copy that this node has described in this round, or null. */
    @Nullable
    Tree presented() {
        return presented;
    }

    void present(Tree copy) {
        presented = copy;
    }

    /** Takes the size of a tree that its member offers as a snapshot. */
    void addOffer(Member member, long bytes) {
        offers.putIfAbsent(member, bytes);
    }

    /** Takes the version of a member's snapshot. */
    void addSnapshot(Member member, long version) {
        snapshots.putIfAbsent(member, version);
    }

    /** Returns whether all members have sent a summary and support snapshots. pmxcfs and older releases send no ancestry. */
    private boolean supportsSnapshots() {
        return !isFull() && summaries.size() == members.size() && ancestries.size() == members.size();
    }

    /** Returns the leader's offer, or null if there is none or a member does not support snapshots. */
    Snapshot.@Nullable Source source() {
        if (!supportsSnapshots()) {
            return null;
        }
        var leader = new Election(summaries, ancestries).leader();
        var bytes = offers.get(leader);
        return bytes == null ? null : new Snapshot.Source(leader, bytes);
    }

    /** Returns the versions of the snapshots on which the update builds. One that is ahead of the leader is of no use. */
    Map<Member, Long> snapshots(Verdict verdict) {
        var usable = new TreeMap<>(snapshots);
        usable.keySet()
                .removeIf(member -> !supportsSnapshots() || verdict.synced().contains(member));
        usable.values().removeIf(version -> version > verdict.summary().version());
        return usable;
    }

    /** Returns the trees that only these members have. */
    Set<TreeSummary> treesOnlyOf(Set<Member> these) {
        var trees = new HashSet<>(summaries.values());
        without(members, these).forEach(member -> trees.remove(summaries.get(member)));
        return trees;
    }

    /** Returns the members that have sent nothing in this round; none once the round has been restarted for them. */
    List<Member> unheard() {
        return repeated
                ? List.of()
                : without(without(without(members, ancestries.keySet()), summaries.keySet()), states.keySet());
    }

    /** Returns whether a member runs pmxcfs: it sent a state without a summary. */
    boolean hasPmxcfs() {
        return !summaries.keySet().containsAll(states.keySet());
    }

    /** Returns the members of a complete round that run pmxcfs or a release before 0.3.0. */
    List<Member> olderMembers() {
        return without(List.copyOf(present()), ancestries.keySet());
    }

    /** Returns the members that run release 0.3.0. */
    List<Member> previousMembers() {
        return ancestries.entrySet().stream()
                .filter(member -> member.getValue().evidence() == null)
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Returns the versions that pmxcfs and releases before 0.3.0 have sent so far. */
    Map<Member, Long> versionsOfOlderMembers() {
        var versions = new TreeMap<Member, Long>();
        summaries.forEach((member, summary) -> versions.put(member, summary.version()));
        for (var state : states.entrySet()) {
            if (!summaries.containsKey(state.getKey())) {
                try {
                    versions.put(
                            state.getKey(), TreeIndex.parse(state.getValue()).version());
                } catch (MalformedException _) {
                    // The verdict reports it.
                }
            }
        }
        versions.keySet().removeAll(ancestries.keySet());
        return versions;
    }

    /** The frames in which an index is sent, in order. */
    static List<Frame> frames(byte[] index, int timeSeconds, Epoch epoch) {
        if (index.length <= MAX_STATE_BYTES) {
            return List.of(new Frame.State(timeSeconds, epoch, index));
        }
        return List.of(
                new Frame.StateHead(timeSeconds, epoch, Arrays.copyOf(index, MAX_STATE_BYTES)),
                new Frame.State(timeSeconds, epoch, Arrays.copyOfRange(index, MAX_STATE_BYTES, index.length)));
    }

    /** The next state of that member begins with this. */
    void addHead(Member member, byte[] head) {
        heads.put(member, head);
    }

    /** The first state of a member counts. */
    void add(Member member, byte[] state) {
        var head = heads.remove(member);
        states.computeIfAbsent(member, _ -> head == null ? state : joined(head, state));
    }

    private static byte[] joined(byte[] head, byte[] rest) {
        return ByteBuffer.allocate(head.length + rest.length)
                .put(head)
                .put(rest)
                .array();
    }

    /** Returns whether this node's state is needed and has not been sent. */
    boolean isStateDue(Member self) {
        return !stateSent && asked().contains(self);
    }

    void stateSent() {
        stateSent = true;
    }

    /** Whether all send their states, so that all have the index of the leader. */
    boolean isFull() {
        return repeated || hasPmxcfs();
    }

    /** Returns the members whose states are known to be needed. */
    private List<Member> asked() {
        if (isFull()) {
            return members;
        }
        if (summaries.size() < members.size()) {
            return List.of();
        }
        var known = new HashSet<>(List.of(summaries.get(new Election(summaries, ancestries).leader())));
        return members.stream()
                .filter(member -> known.add(summaries.get(member)))
                .toList();
    }

    /** Returns the members that the round waits for. */
    List<Member> missing() {
        return isFull() || summaries.size() == members.size()
                ? without(asked(), states.keySet())
                : without(members, summaries.keySet());
    }

    private static List<Member> without(List<Member> all, Set<Member> these) {
        return all.stream().filter(member -> !these.contains(member)).toList();
    }

    boolean isComplete() {
        return silent.containsAll(missing());
    }

    /** Returns the members that the round no longer waits for. */
    SortedSet<Member> silent() {
        return silent;
    }

    /** Returns the members that took part in a complete round. */
    Set<Member> present() {
        return isFull() ? states.keySet() : summaries.keySet();
    }

    /** Returns whether all members that took part, except these, read bundles of updates. */
    boolean allReadBundles(Set<Member> but) {
        return present().stream().allMatch(member -> summaries.containsKey(member) || but.contains(member));
    }

    /** Evaluates a complete round. */
    Verdict verdict() throws MalformedException {
        return Verdict.of(isFull() ? new TreeMap<>() : summaries, states, ancestries);
    }
}
