package org.quorate.clusterfs.merge;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.quorate.clusterfs.merge.Conflict.Reason;
import org.quorate.clusterfs.merge.Merge.Edit;
import org.quorate.clusterfs.tree.Entry;
import org.quorate.clusterfs.tree.GuestConfig;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.tree.RuntimeState;

/**
 * Compares this node's copy and the copy that replaces it with the base of the branch.
 *
 * <p>The winner may already contain a part of the branch, if other nodes were on it. Those changes must not be replayed:
 * the winning side may have changed or deleted the files since.
 */
final class ThreeWay {
    private final Defeat defeat;
    private final Branch branch;
    private final Tree own;
    private final Tree winner;
    private final Set<Integer> winners;

    /** Both copies have applied every change up to this version. */
    private final long common;

    private final Set<Integer> guestsDeleted = new HashSet<>();
    private final Set<Integer> arrivals = new HashSet<>();
    private final List<Edit> edits = new ArrayList<>();
    private final List<Conflict> conflicts = new ArrayList<>();
    private final Map<String, Content> bases = new HashMap<>();

    /** Whether a change is left to a winning node that has applied it, and may have yet to replay it. */
    private boolean delegated;

    private ThreeWay(Defeat defeat, Branch branch) {
        this.defeat = defeat;
        this.branch = branch;
        this.own = defeat.own();
        this.winner = defeat.winner();
        this.winners = defeat.winners();
        this.common = Branch.newestCommon(branch.base().version(), own, winner);
    }

    /** Returns the changes of the branch that the winner lacks. */
    static Merge of(Defeat defeat, Branch branch) {
        return new ThreeWay(defeat, branch).compare();
    }

    private Merge compare() {
        var deleted = new TreeSet<String>(Comparator.reverseOrder());
        branch.base().paths().keySet().stream()
                .filter(path -> own.find(path) == null)
                .forEach(deleted::add);
        for (var entry : winner.inodes()) {
            if (isFromBranch(entry) && own.find(entry.path()) == null) {
                deleted.add(entry.path());
            }
        }
        var written = new ArrayList<Entry>();
        for (var entry : own.inodes()) {
            if (entry.version() > common && !RuntimeState.contains(entry.path())) {
                written.add(entry);
            }
        }
        deleted.removeIf(RuntimeState::contains);
        deleted.forEach(this::deleted);
        written.sort(Comparator.comparing(Entry::path));
        written.forEach(this::written);
        edits.removeIf(this::isHalfOfAMove);
        defeat.ha().replayed().forEach(this::replayRuntimeState);
        var merge = new Merge(defeat.id(), edits, conflicts, bases);
        // Other nodes skip what the log includes, so it must not get a change that this merge has left out.
        return delegated || !defeat.isCoveredBy(branch)
                ? merge
                : merge.with(
                        defeat.ownLog().replayedInto(defeat.winnerProvenance().branches()));
    }

    /** Returns whether an edit deletes a guest that has only moved, and whose arrival is not replayed because the winner has had it. */
    private boolean isHalfOfAMove(Edit edit) {
        var guest = GuestConfig.of(edit.path());
        return guest != null
                && !edit.wanted().exists()
                && own.guests().config(guest.id()) != null
                && !arrivals.contains(guest.id());
    }

    private boolean isFromBranch(@Nullable Entry theirs) {
        return theirs != null
                && theirs.version() > branch.base().version()
                && branch.wrote(theirs, defeat.self(), own.version());
    }

    private void deleted(String path) {
        var guest = GuestConfig.of(path);
        if (guest != null) {
            guestsDeleted.add(guest.id());
        }
        var theirs = winner.find(path);
        if (theirs == null) {
            return;
        }
        var found = Fingerprint.of(theirs);
        if (found.equals(branch.base().at(path)) || isFromBranch(theirs)) {
            // The winner has the deletion if it has all of the branch; it has then created the entry again.
            if (!isContained(own.version()) || theirs.version() <= own.version()) {
                edits.add(new Edit(path, found, Content.ABSENT));
            }
        } else if (!isContained(own.version())) {
            conflicts.add(new Conflict(path, Reason.DELETED, Content.ABSENT));
        }
    }

    private void written(Entry entry) {
        var path = entry.path();
        var wanted = Content.of(entry);
        var base = branch.base().at(path);
        var theirs = winner.find(path);
        var found = Fingerprint.of(theirs);
        boolean fromBranch = isFromBranch(theirs);
        if (wanted.fingerprint().equals(found) || wanted.fingerprint().equals(base) && !fromBranch) {
            return;
        }
        // An older state of the path proves that the winner lacks the change, even if one of its nodes once applied it.
        boolean older = theirs != null && theirs.version() < entry.version() && (fromBranch || found.equals(base));
        if (!older && isContained(entry.version())) {
            return;
        }
        var guest = GuestConfig.of(path);
        if (guest != null) {
            arrivals.add(guest.id());
        }
        boolean unchanged = fromBranch || found.equals(base);
        if (AccountMerge.PATHS.contains(path) && (unchanged || theirs != null)) {
            // If the winner's nodes applied a part of the branch, the two versions have a later base than the recorded
            // one.
            var recorded = Collections.disjoint(branch.nodes(), winners)
                    ? branch.base().accounts().get(path)
                    : null;
            var start = unchanged ? Content.of(theirs) : recorded;
            if (start != null) {
                bases.put(path, start);
            }
            edits.add(new Edit(path, unchanged ? found : base, wanted));
        } else if (!unchanged) {
            conflicts.add(new Conflict(path, theirs == null ? Reason.DELETED_BY_OTHERS : Reason.BOTH_CHANGED, wanted));
        } else if (movesDestroyedGuest(path) || (defeat.fenced() && movesGuest(path)) || movesPinnedGuest(path)) {
            conflicts.add(new Conflict(path, Reason.GUEST_ID, wanted));
        } else {
            edits.add(new Edit(path, found, wanted));
        }
    }

    private boolean isContained(long version) {
        boolean applied = version > common && branch.wasAppliedBy(winners, version);
        delegated |= applied;
        return version <= common || applied;
    }

    /** The side that fenced this one may be running the guest where its own copy has it. */
    private boolean movesGuest(String path) {
        var guest = GuestConfig.of(path);
        return guest != null && guestsDeleted.contains(guest.id()) && winner.find(path) == null;
    }

    private boolean movesPinnedGuest(String path) {
        var guest = GuestConfig.of(path);
        return guest != null
                && defeat.ha().pins(guest.id())
                && winner.find(path) == null
                && winner.guests().config(guest.id()) != null;
    }

    /** Replaces the winner's entry whatever it contains. A lock comes first, because its holder's watchdog is running. */
    private void replayRuntimeState(String path) {
        var wanted = Content.of(own.find(path));
        var found = Fingerprint.of(winner.find(path));
        if (wanted.exists() && !wanted.fingerprint().equals(found)) {
            edits.add(wanted.isDirectory() ? 0 : edits.size(), new Edit(path, found, wanted));
        }
    }

    private boolean movesDestroyedGuest(String path) {
        var guest = GuestConfig.of(path);
        return guest != null
                && guestsDeleted.contains(guest.id())
                && winner.guests().config(guest.id()) == null;
    }
}
