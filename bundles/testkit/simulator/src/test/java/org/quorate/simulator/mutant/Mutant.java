package org.quorate.simulator.mutant;

import java.util.List;

/** The defects that must be found. */
enum Mutant {
    HALF_OF_THE_VOTES_IS_QUORUM(Edit.constant("quorum.votes.VoteArithmetic", "majority", 1, 0, 0)),
    ARU_GOES_PAST_A_HOLE(Edit.answer("totem.TokenPath", "advanceAru", "has", 1)),
    A_PACKET_THAT_GREW_IS_KEPT_AS_IT_WAS(Edit.body("totem.ReceiveWindow", "replace", code -> code.return_())),
    RING_ID_IS_NOT_PERSISTED(Edit.answer("totem.Formation", "commit", "add", 0)),
    RECOVERED_MESSAGES_ARE_DROPPED(Edit.answer("totem.TokenPath", "takeRecovered", "put", 0)),
    MESSAGES_OF_OTHER_RINGS_ARE_TAKEN(Edit.answer("totem.Ring", "multicast", "isOf", 1)),
    STALE_JOINS_ARE_ACCEPTED(Edit.answer("totem.Ring", "join", "isStale", 0)),
    LEAVES_OF_PROCESSES_ARE_LOST(Edit.answer("totem.cpg.Cpg", "remove", "removeAll", 0)),
    LOCKS_EXPIRE_AT_ONCE(Edit.answer("clusterfs.replica.Changes", "unlockRequested", "isExpired", 1)),
    TOKENS_OF_STRANGERS_ARE_TAKEN(Edit.call(
            "totem.Ring", "token", "predecessor", (code, _) -> code.pop().dup())),
    SYNCHRONISATION_NEVER_ENDS(
            Edit.answer("totem.service.Synchronisation", "passed", "syncActivate", 0),
            Edit.answer("totem.service.Synchronisation", "passed", "add", 0)),
    MESSAGES_ARE_SENT_TWICE(Edit.call(
            "totem.pack.SendQueue",
            "poll",
            "poll",
            (code, call) -> code.invokeinterface(call.owner().asSymbol(), "peek", call.typeSymbol()))),
    REPEATED_TOKENS_ARE_NEW(Edit.answer("totem.Ring", "token", "isNew", 1)),
    THE_OLDER_TREE_WINS(Edit.answer("clusterfs.replica.Election", "outranks", "isAhead", 0)),
    CHANGES_NEED_NO_QUORUM(Edit.answer("clusterfs.replica.Changes", "apply", "quorate", 1)),
    NOBODY_NEEDS_TO_AGREE(
            Edit.body("totem.Candidates", "agreed", code -> code.iconst_1().ireturn())),
    A_MAJORITY_IS_NEVER_CONFIRMED(Edit.answer("clusterfs.replica.Confirmation", "add", "allMatch", 0)),
    WHO_IS_SYNCED_DOES_NOT_WAIT_FOR_THE_OTHERS(
            Edit.answer("clusterfs.replica.Synchronization", "decide", "containsAll", 1)),
    NO_CHANGE_WAITS_FOR_A_DISK(Edit.answer("clusterfs.replica.Guarantee", "of", "releasesOrRenews", 1)),
    INCOMPLETE_FILES_ARE_RENAMED(Edit.answer("clusterfs.commit.TemporaryFiles", "checked", "isIncomplete", 0)),
    WRITES_ARE_ACKNOWLEDGED_BEFORE_A_QUORUM_STORES_THEM(Edit.body(
            "clusterfs.replica.Durability",
            "storedSafely",
            code -> code.loadConstant(Long.MAX_VALUE).lreturn())),
    MINORITIES_DO_NOT_TRACK_THEIR_CHANGES(Edit.body("clusterfs.replica.Divergence", "follow", code -> code.return_())),
    CHANGES_ARE_NOT_REPLAYED(Edit.body("clusterfs.merge.ThreeWay", "written", code -> code.return_())),
    OLD_COPIES_VOTE(Edit.body(
            "clusterfs.replica.Completeness",
            "isComplete",
            code -> code.iconst_1().ireturn())),
    GUESTS_ARE_NEVER_ELSEWHERE(Edit.body(
            "clusterfs.tree.Guests", "isElsewhere", code -> code.iconst_0().ireturn())),
    CHECKSUMS_OF_STORES_ARE_NOT_COMPARED(Edit.answer("clusterfs.tree.TreeLoader", "load", "matchesChecksum", 1)),
    EVERY_CONFIGURATION_IS_NEWER(Edit.body(
            "config.ClusterConfig", "isNewerThan", code -> code.iconst_1().ireturn())),
    SURVIVORS_ALL_COUNT_AS_COMPLETE(Edit.answer("totem.OldRing", "fillIn", "markIncomplete", 1)),
    CLONES_MEET_NO_OBJECTION(Edit.body("totem.identity.Identity", "oppose", code -> code.return_()));

    private final List<Edit> edits;

    Mutant(Edit... edits) {
        this.edits = List.of(edits);
    }

    List<Edit> edits() {
        return edits;
    }
}
