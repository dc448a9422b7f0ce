package org.quorate.totem;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Queue;
import org.jspecify.annotations.Nullable;
import org.quorate.totem.RingEffect.Broadcast;
import org.quorate.totem.RingEffect.Deliver;
import org.quorate.totem.RingEffect.Send;
import org.quorate.totem.frame.Frame;
import org.quorate.totem.frame.MalformedFrameException;
import org.quorate.totem.frame.Multicast;
import org.quorate.totem.frame.RingId;
import org.quorate.totem.frame.Token;
import org.quorate.totem.pack.SendQueue;

/** What happens on a visit of the token, and what it is about: the packets received, to be sent, and delivered. */
final class TokenPath {
    private final int self;
    private final List<RingEffect> effects;
    private final Peers peers;
    private final FlowControl flow;
    private final OwnPackets ownPackets = new OwnPackets();
    private final TokenHold hold;
    private final SendQueue normal;
    private RingSettings settings;
    private int areaBytes;
    private SendQueue synchronising;
    private boolean isSynchronising = true;

    private ReceiveWindow regular = new ReceiveWindow();
    private ReceiveWindow recovered = new ReceiveWindow();
    private ReceiveWindow current = regular;
    private RingId ring = RingId.NONE;

    private int aru;
    private int highSeq;
    private int delivered;
    private int lastAru;

    /** The mark of what all have as the token took it along, and what it says of all members now that it is back. */
    private int sentAru;

    private int heldByAll;
    private int lastTokenSeq = -1;
    private int aruStandstill;
    private int sentSinceStart;
    private long retransmissions;
    private @Nullable Frame lastSent;
    private int lastSentTo;
    private boolean arrivalProven;

    /** Whether what was submitted last may wait here for as long as the token does. */
    private boolean patient;

    private @Nullable OpenPacket open;

    TokenPath(RingSettings settings, List<RingEffect> effects, Peers peers) {
        this.settings = settings;
        this.self = settings.self();
        this.effects = effects;
        this.peers = peers;
        this.flow = new FlowControl(settings.windowSize(), settings.maxMessages());
        this.hold = new TokenHold(settings, peers, ownPackets);
        this.areaBytes = settings.areaBytes();
        this.normal = new SendQueue(areaBytes);
        this.synchronising = new SendQueue(areaBytes);
    }

    void use(RingSettings next) {
        settings = next;
        flow.use(next.windowSize(), next.maxMessages());
        hold.use(next);
    }

    void resizePackets(int nextAreaBytes) {
        areaBytes = nextAreaBytes;
        normal.resize(areaBytes);
        synchronising.resize(areaBytes);
    }

    TokenHold hold() {
        return hold;
    }

    // ---- messages in and out

    void submit(byte[] message, Sequel sequel) {
        normal.add(message);
        patient = sequel != Sequel.ANY;
        hold.submitted();
    }

    void submitToSynchronise(byte[] message) {
        synchronising.add(message);
    }

    void synchronised() {
        isSynchronising = false;
    }

    private SendQueue queue() {
        return isSynchronising ? synchronising : normal;
    }

    int queued() {
        return normal.size() + synchronising.size();
    }

    /** Somebody waits until all have what was submitted last. */
    void awaited() {
        ownPackets.awaited(queue().isEmpty());
    }

    /** Somebody waits until all have the packets up to this number. Answers whether that is news. */
    boolean awaitedUpTo(int seq) {
        return Sequences.less(heldByAll, seq) && ownPackets.awaitedUpTo(seq);
    }

    /** Whether the next visit of the token is waited for: to send, or to know that all have what was sent. */
    boolean waits() {
        return !queue().isEmpty() || ownPackets.hasSentAfter(heldByAll);
    }

    long retransmissions() {
        return retransmissions;
    }

    void store(Multicast multicast) {
        int seq = multicast.seq();
        if (current.put(seq, multicast)) {
            highSeq = Sequences.highest(highSeq, seq);
            advanceAru();
        }
    }

    /** Delivers what follows without a hole. */
    void deliver() {
        while (Sequences.less(delivered, highSeq)) {
            var next = regular.get(delivered + 1);
            if (next == null) {
                return;
            }
            if (open != null && open.whole() == next) {
                open.deliver(effects);
                return;
            }
            delivered++;
            peers.delivered(next);
            effects.add(new Deliver(next));
        }
    }

    private void advanceAru() {
        while (aru != highSeq && current.has(aru + 1)) {
            aru++;
        }
    }

    // ---- the token

    /** Whether it is none of before, and its number one that can be: not below what all have, nor beyond the window. */
    boolean isNew(Token token) {
        return Sequences.less(lastTokenSeq, token.tokenSeq())
                && Sequences.atMost(current.released(), token.seq())
                && Sequences.atMost(token.seq() - ReceiveWindow.SIZE, current.released());
    }

    /** It went round: who had received less than the mark has lowered it, and nobody else could raise it again. */
    void returned(Token token) {
        heldByAll = Sequences.lowest(sentAru, token.aru());
    }

    /** All members have received all up to this number. */
    int heldByAll() {
        return heldByAll;
    }

    /** The ring that the token is of. */
    RingId ring() {
        return ring;
    }

    /** Who gets the token after this node. */
    int successor() {
        return lastSentTo;
    }

    /** An idle ring wakes up. Answers the token if it is here: visited, and not sent on yet. */
    @Nullable
    Token letGo() {
        hold.wake();
        return hold.atHand() && lastSent instanceof Token token ? token : null;
    }

    /** The token is here still: what has come since is sent with it, as if it had waited before. */
    Token prolong(Token token) {
        queue().flush();
        int allowed = flow.allowedMore(token.sent(), shares(token));
        int seq = hasRoom(token.seq(), allowed) ? sendQueued(token.seq(), allowed) : token.seq();
        int sent = flow.sentMore(token.sent(), seq - token.seq());
        return passedOn(token, seq, token.tokenSeq(), token.backlog(), sent, token.retransmits());
    }

    /**
     * Serves and makes requests, sends what may be sent, and lowers or raises the mark of what all have received.
     *
     * @param recovery during recovery; else null
     * @return the token as it goes on
     */
    Token visit(Token token, boolean representative, @Nullable Recovery recovery) {
        if (recovery == null) {
            boolean allKnow = token.aru() == token.seq() && lastAru == token.seq();
            hold.visits(token, allKnow, isSynchronising, representative);
            current.releaseTo(Sequences.lowest(Sequences.lowest(token.aru(), lastAru), delivered));
            queue().flush();
        } else {
            hold.visitsRecovery();
        }
        int aruBefore = lastAru;
        lastAru = token.aru();
        int queued = recovery != null ? recovery.waiting().size() : queue().size();
        int allowed = flow.allowed(token.sent(), token.backlog(), queued, shares(token));
        var requests = serve(token, allowed);
        int resent = token.retransmits().size() - requests.size();
        request(requests, token.seq());
        int seq = token.seq();
        if (hasRoom(seq, allowed)) {
            seq = recovery != null ? sendRecovered(recovery, seq, allowed - resent) : sendQueued(seq, allowed - resent);
        }
        int sentNew = seq - token.seq();
        hold.sends(sentNew);
        lastTokenSeq = token.tokenSeq();
        int backlog = flow.backlogAfter(token.backlog(), queued);
        var next = passedOn(
                token, seq, token.tokenSeq() + 1, backlog, flow.sentAfter(token.sent(), resent + sentNew), requests);
        aruStandstill = next.aru() == aruBefore && next.aruNode() != 0 ? aruStandstill + 1 : 0;
        return next;
    }

    /** Who alone speaks, among Quorate nodes, has the whole window: a large message takes fewer rotations. */
    private boolean shares(Token token) {
        return !peers.areAllOurs() || flow.othersSpeak(token.sent(), token.backlog());
    }

    private boolean hasRoom(int seq, int allowed) {
        return seq - current.released() < ReceiveWindow.SIZE - flow.windowSize() - allowed;
    }

    /** With the mark of what all have received, lowered to what is here, or raised by who had lowered it. */
    private Token passedOn(Token token, int seq, int tokenSeq, int backlog, int sent, List<Token.Retransmit> requests) {
        boolean own = token.aruNode() == self || token.aruNode() == 0 || Sequences.less(aru, token.aru());
        hold.passesOn(seq, requests.isEmpty() && own && aru == seq && queue().size() == 0);
        sentAru = own ? aru : token.aru();
        return new Token(
                self,
                seq,
                tokenSeq,
                sentAru,
                own ? aru == seq ? 0 : self : token.aruNode(),
                token.ring(),
                backlog,
                sent,
                token.recovering(),
                requests);
    }

    Token withFlag(Token token, boolean recovering) {
        return new Token(
                token.sender(),
                token.seq(),
                token.tokenSeq(),
                token.aru(),
                token.aruNode(),
                token.ring(),
                token.backlog(),
                token.sent(),
                recovering,
                token.retransmits());
    }

    /** Whether this node has been holding up all others for too long. */
    boolean failedToReceive(Token token) {
        return aruStandstill > settings.failRecvConst() && token.aruNode() == self;
    }

    /**
     * Sends the token on, unless it is to stay here for a while.
     *
     * @param fast whether it came round without having rested anywhere
     * @param early whether it may linger still
     */
    void forward(Token token, int successor, boolean fast, boolean early) {
        lastSent = token;
        lastSentTo = successor;
        arrivalProven = false;
        hold.forwards(token, fast, early, waits());
        if (!hold.lingers() || !patient) {
            closePacket();
        }
        if (!hold.atHand()) {
            effects.add(new Send(successor, token));
        }
    }

    /** Sends a token of any kind, and keeps it to be sent again. */
    void send(Frame token, int successor) {
        lastSent = token;
        lastSentTo = successor;
        arrivalProven = false;
        hold.leave();
        effects.add(new Send(successor, token));
    }

    void sendAgain() {
        closePacket();
        hold.leave();
        if (lastSent != null) {
            effects.add(new Send(lastSentTo, lastSent));
        }
    }

    /**
     * Whether what was sent last reached the next node, which this packet of a later number proves, for the first time.
     * From there on the token is in the care of others.
     */
    boolean provesArrival(Multicast multicast) {
        if (arrivalProven || !(lastSent instanceof Token token) || !Sequences.less(token.seq(), multicast.seq())) {
            return false;
        }
        arrivalProven = true;
        return true;
    }

    private List<Token.Retransmit> serve(Token token, int allowed) {
        if (token.retransmits().isEmpty()) {
            return new ArrayList<>(0);
        }
        var remaining = new ArrayList<Token.Retransmit>();
        int resent = 0;
        for (var request : token.retransmits()) {
            var packet = request.ring().equals(ring) && resent < allowed ? current.get(request.seq()) : null;
            if (packet == null) {
                remaining.add(request);
            } else {
                effects.add(new Broadcast(packet));
                resent++;
            }
        }
        retransmissions += resent;
        return remaining;
    }

    private void request(List<Token.Retransmit> requests, int upTo) {
        for (int seq = aru + 1;
                Sequences.atMost(seq, upTo) && requests.size() < Token.MAX_RETRANSMITS && current.covers(seq);
                seq++) {
            if (!current.has(seq) && current.missed(seq) >= settings.missCountConst()) {
                var request = new Token.Retransmit(ring, seq);
                if (!requests.contains(request)) {
                    requests.add(request);
                }
            }
        }
    }

    private int sendQueued(int seq, int allowed) {
        var queue = queue();
        int next = seq;
        for (int i = 0; i < allowed; i++) {
            var packet = queue.poll();
            if (packet == null) {
                break;
            }
            if (open != null && open.add(packet, areaBytes)) {
                current.replace(open.whole());
            } else {
                closePacket();
                next++;
                var multicast = Multicast.ordinary(packet, self, next, sentSinceStart++, ring);
                sequence(multicast, patient && OpenPacket.canGrow(packet));
            }
        }
        advanceAru();
        return next;
    }

    private int sendRecovered(Recovery recovery, int seq, int allowed) {
        int next = seq;
        for (int i = 0; i < allowed; i++) {
            var old = recovery.waiting().poll();
            if (old == null) {
                break;
            }
            next++;
            sequence(Multicast.recovered(old, self, next, sentSinceStart++, ring), false);
        }
        advanceAru();
        return next;
    }

    private void sequence(Multicast multicast, boolean staysOpen) {
        current.put(multicast.seq(), multicast);
        highSeq = multicast.seq();
        ownPackets.sent(highSeq);
        if (staysOpen) {
            open = new OpenPacket(multicast);
        } else {
            effects.add(new Broadcast(multicast));
        }
    }

    boolean hasOpenPacket() {
        return open != null;
    }

    /** Sends the packet that could still grow, if there is one. To be called before the token leaves, or the ring ends. */
    void closePacket() {
        var closed = open;
        if (closed == null) {
            return;
        }
        if (closed.isBegun()) {
            closed.deliver(effects);
        }
        open = null;
        effects.add(new Broadcast(closed.whole()));
        if (closed.isBegun()) {
            deliver();
        }
    }

    // ---- change of the ring

    int aru() {
        return aru;
    }

    int highSeq() {
        return highSeq;
    }

    int delivered() {
        return delivered;
    }

    void resetFlow() {
        flow.reset();
    }

    /** Takes the packets of the old ring above {@code low}, to be sent to its survivors. */
    void collect(int low, int high, Queue<Multicast> packets) {
        for (int seq = low + 1; Sequences.atMost(seq, high); seq++) {
            var packet = regular.get(seq);
            if (packet != null) {
                packets.add(packet);
            }
        }
    }

    void beginRecovery(RingId newRing) {
        ring = newRing;
        recovered.clear();
        current = recovered;
        aru = 0;
        highSeq = 0;
        sentAru = 0;
        heldByAll = 0;
        lastTokenSeq = -1;
        aruStandstill = 0;
        hold.begin();
    }

    /** The recovery was broken off: back to where the old ring stood. */
    void restore(int oldAru, int oldHigh) {
        current = regular;
        aru = oldAru;
        highSeq = oldHigh;
    }

    /** Unwraps what other survivors sent. Answers the highest number of the old ring now. */
    int takeRecovered(RingId oldRing, int oldHigh) {
        int high = oldHigh;
        for (int seq = 1; Sequences.atMost(seq, aru); seq++) {
            var packet = recovered.get(seq);
            if (packet == null || !packet.isRecovered()) {
                continue;
            }
            try {
                var old = packet.unwrap();
                if (old.isOf(oldRing) && regular.put(old.seq(), old)) {
                    high = Sequences.highest(high, old.seq());
                }
            } catch (MalformedFrameException e) {
                // A survivor sent what it had not understood itself; it is nobody's message.
                continue;
            }
        }
        return high;
    }

    /** Delivers the old ring's packets up to the first hole. */
    void deliverOld(int high) {
        while (Sequences.less(delivered, high)) {
            var next = regular.get(delivered + 1);
            if (next == null) {
                return;
            }
            delivered++;
            effects.add(new Deliver(next));
        }
    }

    /** Delivers what is left of the old ring from those who are known to have sent all, and skips the holes. */
    void deliverOldFrom(Collection<Integer> nodes, int high) {
        while (Sequences.less(delivered, high)) {
            delivered++;
            var next = regular.get(delivered);
            if (next != null && nodes.contains(next.originator())) {
                effects.add(new Deliver(next));
            }
        }
    }

    void endRecovery(boolean newcomers) {
        var old = regular;
        regular = recovered;
        recovered = old;
        current = regular;
        lastAru = 0;
        delivered = 0;
        for (int seq = 1; Sequences.atMost(seq, highSeq); seq++) {
            if (regular.has(seq)) {
                delivered = seq;
            }
        }
        regular.releaseTo(delivered);
        isSynchronising = true;
        synchronising = new SendQueue(areaBytes);
        if (newcomers) {
            normal.restartMessage();
        }
    }
}
