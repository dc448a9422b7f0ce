package org.quorate.clusterfs.replica;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.quorate.clusterfs.merge.Provenance;
import org.quorate.clusterfs.tree.Entry;
import org.quorate.clusterfs.tree.MalformedException;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.clusterfs.tree.TreeIndex;
import org.quorate.clusterfs.tree.TreeSummary;
import org.quorate.clusterfs.wire.Ancestry;

/**
 * The result of a round. The other members adopt the leader's copy as a whole, and then replay their own changes.
 *
 * @param leader the first member that has the copy which won the {@link Election}
 * @param summary of the leader's tree
 * @param synced members that have the same tree, the leader included
 * @param indexes those that were sent, each once
 * @param unreadable members whose state is damaged; they count as having no entries
 * @param minimumVersion to which all members raise the leader's tree
 * @param provenance of the leader's tree at that version
 * @param fenced members whose copy is a fenced history
 * @param unmerged members that may have changes to replay
 * @param ancestries of the members that sent one
 * @param agentsCompared whether the election has considered which side ran the guests
 */
record Verdict(
        Member leader,
        TreeSummary summary,
        Set<Member> synced,
        Map<TreeSummary, TreeIndex> indexes,
        List<Member> unreadable,
        long minimumVersion,
        Provenance provenance,
        Set<Member> fenced,
        Set<Member> unmerged,
        Map<Member, Ancestry> ancestries,
        boolean agentsCompared) {

    /** Evaluates what the members have sent, which must include a summary or a readable state. */
    static Verdict of(
            SortedMap<Member, TreeSummary> summaries,
            SortedMap<Member, byte[]> states,
            Map<Member, Ancestry> ancestries)
            throws MalformedException {
        var known = new TreeMap<>(summaries);
        var indexes = new HashMap<TreeSummary, TreeIndex>();
        var unreadable = new ArrayList<Member>();
        for (var state : states.entrySet()) {
            try {
                var index = TreeIndex.parse(state.getValue());
                indexes.put(known.computeIfAbsent(state.getKey(), _ -> index.summary()), index);
            } catch (MalformedException e) {
                unreadable.add(state.getKey());
            }
        }
        if (known.isEmpty()) {
            throw new MalformedException("no member has a readable state");
        }
        var election = new Election(known, ancestries);
        var leader = election.leader();
        var best = Objects.requireNonNull(known.get(leader));
        long minimum = election.minimumVersion();
        assert minimum >= best.version() : "no member lowers the version of the winning copy";
        var provenance = election.provenance(leader);
        if (minimum > best.version()) { // the copy then outranks versions whose changes it lacks
            provenance = provenance.forkedAt(best.version()).raised(best.version(), minimum);
        }
        var fenced = known.keySet().stream().filter(election::isFenced).collect(Collectors.toSet());
        return new Verdict(
                leader,
                best,
                Set.copyOf(election.holders(leader)),
                indexes,
                unreadable,
                minimum,
                provenance,
                fenced,
                election.unmerged(leader, provenance.fork()),
                ancestries,
                election.comparesAgents());
    }

    /**
     * Returns the entries of the leader's tree that some member lacks or has in another state, by ascending inode.
     *
     * @param ignored trees whose members build on a snapshot instead
     * @param oldestSnapshot entries of at least this version are included, and so is the root; {@link Long#MAX_VALUE}
     *     if no member has a snapshot
     */
    List<Entry> lacking(Tree leaders, Set<TreeSummary> ignored, long oldestSnapshot) {
        var others = new HashMap<>(indexes);
        others.keySet().removeAll(ignored);
        others.remove(summary);
        var index = leaders.index();
        var lacking = new ArrayList<Entry>();
        var entries = leaders.inodes().iterator();
        for (int at = 0; at < index.size(); at++) {
            var entry = at == 0 ? leaders.root() : entries.next();
            if (entry.version() >= oldestSnapshot
                    || !unreadable.isEmpty()
                    || !isKnownToAll(index, at, others.values())) {
                lacking.add(entry);
            }
        }
        return lacking;
    }

    private static boolean isKnownToAll(TreeIndex index, int at, Iterable<TreeIndex> others) {
        for (var other : others) {
            if (!index.isKnownTo(other, at)) {
                return false;
            }
        }
        return true;
    }
}
