package org.quorate.totem;

import java.util.Collection;
import java.util.List;
import org.quorate.totem.frame.FrameCodec;

/** What a node believes of the next membership while it gathers. */
final class Candidates {
    private final int self;
    private final NodeSet known = new NodeSet();
    private final NodeSet failed = new NodeSet();
    private final NodeSet agreeing = new NodeSet();
    private final NodeSet heard = new NodeSet();
    private final NodeSet gone = new NodeSet();

    Candidates(int self) {
        this.self = self;
    }

    /** Starts over from a ring. */
    void reset(Collection<Integer> members) {
        known.clear();
        known.addAll(members);
        failed.clear();
        agreeing.clear();
        gone.clear();
    }

    /** Nobody but this node has agreed to what it says now. */
    void askAgain() {
        known.add(self);
        agreeing.clear();
        agreeing.add(self);
    }

    /** A search begins: nobody has been heard yet. */
    void search() {
        heard.clear();
    }

    /** It takes part in the search. */
    void hear(int node) {
        add(heard, node);
        gone.remove(node);
    }

    /** Until something of it is heard. */
    void isSaidToBeGone(int node) {
        if (known.contains(node)) {
            gone.add(node);
        }
    }

    /** The ring lives, and so do all its members. */
    void areAllThere() {
        gone.clear();
    }

    boolean areSaidToBeGone(Collection<Integer> nodes) {
        return gone.containsAll(nodes);
    }

    /** Who has not agreed to what this node says now. */
    List<Integer> silent() {
        return known.without(failed, agreeing);
    }

    /** Whether none of these has taken part in the search in any way. */
    boolean haveNotBeenHeard(Collection<Integer> nodes) {
        return nodes.stream().noneMatch(heard::contains);
    }

    boolean knows(int node) {
        return known.contains(node);
    }

    boolean hasFailed(int node) {
        return failed.contains(node);
    }

    void add(int node) {
        add(known, node);
    }

    /** Answers whether one of them was new. */
    boolean addAll(Collection<Integer> nodes) {
        return addAll(known, nodes);
    }

    /** Answers whether it had not failed before. */
    boolean fail(int node) {
        return add(failed, node);
    }

    /** Answers whether one of them had not failed before. */
    boolean failAll(Collection<Integer> nodes) {
        return addAll(failed, nodes);
    }

    /** Gives up all who have not agreed, and answers who they are. */
    List<Integer> failTheSilent() {
        assert agreeing.contains(self) : "a node never declares itself failed";
        var silent = silent();
        failed.addAll(silent);
        return silent;
    }

    /** Whether somebody with these lists believes the same. */
    boolean sameAs(Collection<Integer> otherKnown, Collection<Integer> otherFailed) {
        return known.size() == otherKnown.size()
                && failed.size() == otherFailed.size()
                && known.containsAll(otherKnown)
                && failed.containsAll(otherFailed);
    }

    /** Whether these lists say nothing new. */
    boolean covers(Collection<Integer> otherKnown, Collection<Integer> otherFailed) {
        return known.containsAll(otherKnown) && failed.containsAll(otherFailed);
    }

    /** Whether somebody with these lists knows of more nodes, and differs in nothing else. */
    boolean knowLess(Collection<Integer> otherKnown, Collection<Integer> otherFailed) {
        return otherKnown.size() > known.size()
                && otherKnown.containsAll(known.toList())
                && otherFailed.size() == failed.size()
                && otherFailed.containsAll(failed.toList());
    }

    void agrees(int node) {
        agreeing.add(node);
    }

    /** Whether all who are left have agreed. */
    boolean agreed() {
        return silent().isEmpty();
    }

    /** The next membership: known and not failed, ascending. */
    List<Integer> remaining() {
        return known.without(failed);
    }

    List<Integer> known() {
        return known.toList();
    }

    List<Integer> failed() {
        return failed.toList();
    }

    private static boolean addAll(NodeSet nodes, Collection<Integer> more) {
        boolean news = false;
        for (int node : more) {
            news |= add(nodes, node);
        }
        return news;
    }

    /** Joins of nodes that nobody has configured must not make ours larger than a packet. */
    private static boolean add(NodeSet nodes, int node) {
        return nodes.size() < FrameCodec.MAX_NODES && nodes.add(node);
    }
}
