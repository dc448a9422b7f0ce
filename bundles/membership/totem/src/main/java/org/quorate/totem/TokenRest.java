package org.quorate.totem;

import org.quorate.totem.frame.Token;

/**
 * Decides where and when the token is held. The last sender holds it, because that node is the most likely next sender, and a sole
 * sender keeps it briefly for its next message. If the last sender does not hold it, as a corosync node may not, the representative
 * does. See {@code docs/design/scheduling.md}.
 */
final class TokenRest {
    /** Visits without traffic that a hole is given to be filled, before the token rests nevertheless. */
    private static final int HOLE_VISITS = 30;

    /**
     * Rotations without anything new before the token rests, among Quorate nodes, if several have spoken. A corosync node does
     * not wake a token that rests sooner than after its thirty; but on few cores they take the processor from who has the next message.
     */
    private static final int RESTFUL_ROTATIONS = 3;

    /** Packets of a node that alone speaks after which the token rests there as soon as all have them. */
    private static final int FEW_PACKETS = 8;

    /** Messages that a node alone says before the token waits for its next one: others who speak in turn with it would wait, too. */
    private static final int LINGER_AFTER = 3;

    /** After it has waited in vain for the rest of what was begun, twice in a row, it does not wait for that of so many others. */
    private static final int DOUBTS = 16;

    /** Visits that the representative leaves to who spoke last, to let the token rest there. */
    private static final int SPEAKER_FIRST = 2;

    private final Peers peers;
    private int seqnoUnchangedConst;

    /** Visits without anything new on the ring. */
    private int unchanged;

    private int lastSeq;
    private boolean spoke;
    private int lastSpokenSeq;
    private int passedOnSeq;

    /** Nobody else has spoken while the token was away last. */
    private boolean speaksAlone;

    /** Messages of this node since the last visit, and since anybody else has spoken. */
    private int submitted;

    private int saidAlone;

    /** Something new from here went with it, or goes now. */
    private boolean says;

    /** Somebody here waits until all have what goes with the token next. */
    private boolean awaited;

    /** Somebody here waits until all have the packets up to this number. */
    private boolean awaits;

    private int awaitedSeq;

    /** The ring is being formed, or its services synchronise. */
    private boolean busy;

    /** Packets that were sent during the last visit. */
    private int sentHere;

    /** Somebody has called for the token since it was here, or since the visit before. */
    private boolean called;

    private boolean calledBefore;

    private boolean held;
    private boolean rests;
    private boolean restsWithSpeaker;
    private boolean mayRest;
    private boolean mayLinger;
    private boolean mayGather;

    /** What was submitted last is not all, and the token waits for the rest of it. */
    private boolean unfinished;

    private boolean waitsForRest;

    /** The last such wait was in vain. Once is mostly a program that has lost its processor. */
    private boolean waitedInVain;

    private int doubts;
    private boolean atHand;
    private boolean lingers;

    TokenRest(RingSettings settings, Peers peers) {
        this.peers = peers;
        use(settings);
    }

    void use(RingSettings next) {
        seqnoUnchangedConst = next.seqnoUnchangedConst();
    }

    // ---- what is known

    /** Whether the token may rest: what is to be sent must call for it, if it is not at hand. */
    boolean held() {
        return held || lingers;
    }

    /** Whether the token is here: what was sent last is not sent. */
    boolean atHand() {
        return atHand;
    }

    /** Whether it is here for a moment only, and not to rest. */
    boolean lingers() {
        return lingers;
    }

    /** Whether the token that went on is not expected back soon, as nothing is to be sent and nothing is missing. */
    boolean mayRest() {
        return mayRest;
    }

    /** Whether something new from here goes with it. */
    boolean says() {
        return says;
    }

    /** Whether it may wait for others here though somebody waits for it. */
    boolean mayGather() {
        return mayGather;
    }

    /** Whether somebody here waits for all to have more than they are known to have. */
    boolean awaits(int heldByAll) {
        awaits &= Sequences.less(heldByAll, awaitedSeq);
        return awaits;
    }

    /** Whether this node has sent a packet with a higher number. */
    boolean hasSpokenAfter(int seq) {
        return spoke && Sequences.less(seq, lastSpokenSeq);
    }

    // ---- what happens

    /**
     * A message waits for the token.
     *
     * @param followed whether another one that belongs to it comes in a moment
     */
    void submitted(boolean followed) {
        submitted++;
        waitedInVain &= followed || !waitsForRest();
        unfinished = followed && doubts == 0;
        doubts -= followed && doubts > 0 ? 1 : 0;
    }

    /**
     * The token is not to wait for another message after this one.
     *
     * @param sent whether it went with the token already
     */
    void awaited(boolean sent) {
        awaited = !sent;
        if (sent) {
            awaitLastSpoken();
        }
    }

    /** Whether it is here until what was begun is complete, though others may call for it. */
    boolean waitsForRest() {
        return lingers && waitsForRest;
    }

    /** It has waited in vain. */
    void missed() {
        if (waitsForRest) {
            doubts = waitedInVain ? DOUBTS : 0;
            waitedInVain = true;
        }
    }

    /** Answers whether that is news. */
    boolean awaitedUpTo(int seq) {
        boolean known = !spoke || awaits && Sequences.atMost(seq, awaitedSeq);
        if (!known) {
            awaitLastSpoken();
        }
        return !known;
    }

    private void awaitLastSpoken() {
        awaits = true;
        awaitedSeq = lastSpokenSeq;
    }

    /** A packet was sent for the first time. */
    void spoke(int seq) {
        spoke = true;
        lastSpokenSeq = seq;
    }

    /** Somebody without the token wants it: all let it pass once. */
    void called() {
        called = true;
    }

    /** An idle ring wakes up. */
    void wake() {
        unchanged = 0;
        stay(false);
    }

    private void stay(boolean withSpeaker) {
        restsWithSpeaker = withSpeaker;
        held = withSpeaker;
        rests = false;
    }

    /** Counts visits on which nothing new was on the ring; answers whether this was one. */
    boolean countUnchanged(Token token) {
        boolean same = token.seq() == lastSeq;
        unchanged = same ? unchanged + 1 : 0;
        lastSeq = token.seq();
        return same;
    }

    /** Another ring begins. */
    void begin() {
        unchanged = 0;
        spoke = false;
        speaksAlone = false;
        awaits = false;
        passedOnSeq = 0;
        stay(false);
        leave();
    }

    /** It has come, and packets of the old ring are sent. */
    void visitsRecovery() {
        busy = true;
        speaksAlone = false;
        stay(false);
        forgetCalls();
    }

    /**
     * It has come.
     *
     * @param window with the packets of the ring
     * @param allKnow whether all have received all, and know it
     * @param synchronising whether the services are at it
     */
    void visits(Token token, ReceiveWindow window, boolean allKnow, boolean synchronising, boolean representative) {
        busy = synchronising;
        boolean aloneBefore = speaksAlone;
        speaksAlone = !busy && token.seq() == passedOnSeq;
        stay(!busy && mayRestWithSpeaker(token, window, allKnow, aloneBefore));
        // While old packets are asked for nothing is idle, though no number is new.
        held |= unchanged >= visitsUntilCall();
        rests = restsWithSpeaker && spokeLast(token)
                || held && unchanged > visitsUntilRest(token, allKnow, representative);
        forgetCalls();
    }

    private void forgetCalls() {
        calledBefore = called;
        called = false;
    }

    /** So many new packets go with it; if there are any, it is expected back. */
    void sends(int packets) {
        sentHere = packets;
        if (packets > 0) {
            stay(false);
        }
    }

    /** It was here still. */
    void sendsMore(int packets) {
        sentHere += packets;
    }

    /**
     * It is made ready to go on.
     *
     * @param seq the highest number on the ring
     * @param done whether nothing is missing or waits here
     */
    void passesOn(int seq, boolean done) {
        // Who alone speaks, and says one thing at a time, is likely to say the next one in a moment.
        saidAlone = speaksAlone ? saidAlone + submitted : 0;
        says = submitted > 0;
        boolean idle = done && !busy;
        mayLinger = idle && !awaited && (says ? unfinished || submitted == 1 && saidAlone > LINGER_AFTER : !called);
        waitsForRest = mayLinger && unfinished;
        unfinished = false;
        mayGather = idle && says && saidAlone > LINGER_AFTER && !called;
        submitted = 0;
        if (awaited) {
            awaitLastSpoken();
        }
        awaited = false;
        passedOnSeq = seq;
    }

    /**
     * It goes on, unless it is to stay here for a while.
     *
     * @param fast whether it came round without having rested anywhere
     * @param early whether it may linger still
     * @param gathers whether others here are expected to say something that goes with it
     * @param awaited whether this node has something to send, or is to know that all have what it sent
     */
    void forwards(Token token, boolean fast, boolean early, boolean gathers, boolean awaited) {
        boolean stays = rests && fast;
        lingers = !stays && (mayLinger || mayGather && gathers) && early;
        atHand = lingers || stays;
        boolean idle = restsWithSpeaker || held && unchanged >= restlessVisits(token.aru() == token.seq());
        mayRest = atHand || idle && !awaited;
    }

    /** It is not here any more. */
    void leave() {
        atHand = false;
        lingers = false;
    }

    // ---- the rules

    private boolean spokeLast(Token token) {
        return spoke && lastSpokenSeq == token.seq();
    }

    /**
     * Whether the token rests with who spoke last as soon as it is back there. That node knows that nobody else has spoken during
     * two rotations; then each other one has heard of nobody else since the token was with it, and knows it, too. Whoever had to wait for
     * a packet has told the others behind it first, so that all have to be visited once more.
     */
    private boolean mayRestWithSpeaker(Token token, ReceiveWindow window, boolean allKnow, boolean aloneBefore) {
        if (called || token.aru() != token.seq() || !peers.areAllOurs()) {
            return false;
        }
        return spokeLast(token)
                ? speaksAlone && aloneBefore && !calledBefore && sentHere <= FEW_PACKETS && (sentHere > 0 || allKnow)
                : hasHeardOfOneOnly(token.seq(), window);
    }

    private boolean hasHeardOfOneOnly(int upTo, ReceiveWindow window) {
        if (upTo - passedOnSeq > FEW_PACKETS) {
            return false;
        }
        var last = window.get(upTo);
        for (int seq = passedOnSeq + 1; Sequences.less(seq, upTo); seq++) {
            var packet = window.get(seq);
            if (packet == null || last == null || packet.originator() != last.originator()) {
                return false;
            }
        }
        return true;
    }

    /** A corosync node counts repeated tokens as visits, so that as a representative it lets the token rest sooner. */
    private int visitsUntilCall() {
        return quietVisits() - quietVisits() / 4;
    }

    private int quietVisits() {
        return peers.areAllOurs() ? Math.min(RESTFUL_ROTATIONS, seqnoUnchangedConst) : seqnoUnchangedConst;
    }

    /** Visits without anything new that are made at full speed. */
    private int restlessVisits(boolean whole) {
        return quietVisits() + (whole ? 0 : HOLE_VISITS);
    }

    private int visitsUntilRest(Token token, boolean allKnow, boolean representative) {
        if (spokeLast(token)) {
            return restlessVisits(allKnow);
        }
        return representative ? restlessVisits(allKnow) + SPEAKER_FIRST : Integer.MAX_VALUE;
    }
}
