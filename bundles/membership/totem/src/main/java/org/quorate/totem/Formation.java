package org.quorate.totem;

import java.util.List;
import org.quorate.totem.RingEffect.InstallRegular;
import org.quorate.totem.RingEffect.InstallTransitional;
import org.quorate.totem.RingEffect.Persist;
import org.quorate.totem.frame.CommitToken;
import org.quorate.totem.frame.RingId;
import org.quorate.totem.frame.Token;

/**
 * A ring from its commit token to its regular configuration: survivors of old rings give each other what some of them lack (paper,
 * section 6). It is there until the next one is agreed on.
 */
final class Formation {
    private final int self;
    private final TokenPath path;
    private final Peers peers;
    private final List<RingEffect> effects;
    private final Recovery recovery = new Recovery();
    private final OldRing old = new OldRing();
    private RingId ring = RingId.NONE;
    private List<Integer> members = List.of();
    private List<Integer> installed = List.of();
    private boolean tokenOriginated;
    private int secondRoundSeq;

    Formation(int self, TokenPath path, Peers peers, List<RingEffect> effects) {
        this.self = self;
        this.path = path;
        this.peers = peers;
        this.effects = effects;
    }

    /** The ring that was installed last, or is being formed. */
    RingId ring() {
        return ring;
    }

    /** Who is in it, the representative first. */
    List<Integer> members() {
        return members;
    }

    /** The members of the last regular configuration. */
    List<Integer> installed() {
        return installed;
    }

    boolean isRepresentative() {
        return ring.representative() == self;
    }

    int predecessor() {
        return members.get(Math.floorMod(members.indexOf(self) - 1, members.size()));
    }

    int successor() {
        return members.get((members.indexOf(self) + 1) % members.size());
    }

    /** Whether packets of the ring before are of no use any more. */
    boolean hasLeftOldRing() {
        return old.isKept();
    }

    /** A node that has just started is a ring of its own. */
    void start(long sequence) {
        ring = new RingId(self, sequence);
        effects.add(new Persist(sequence));
    }

    /** This node agrees, and passes the commit token on. */
    void commit(CommitToken token) {
        old.keep(ring, path.aru(), path.highSeq());
        members = token.members();
        int own = token.filled();
        var entries = old.fillIn(token.entries(), own, path.delivered(), path.aru() == path.highSeq());
        ring = token.ring();
        effects.add(new Persist(ring.sequence()));
        int filled = own + 1;
        path.send(
                new CommitToken(self, token.tokenSeq() + 1, ring, filled, members, entries),
                members.get(filled % members.size()));
    }

    /** All have agreed. Answers who comes from where, in words. */
    String recover(CommitToken token) {
        recovery.begin();
        secondRoundSeq = token.tokenSeq() + 1;
        path.send(
                new CommitToken(self, secondRoundSeq, token.ring(), token.filled(), token.members(), token.entries()),
                successor());
        old.meet(token, installed).ifPresent(low -> path.collect(low, old.high(), recovery.waiting()));
        path.beginRecovery(ring);
        return old.survivors().size() + " of " + members.size() + " come from ring " + old.id();
    }

    /** Whether the commit token has gone round twice, so that the first regular one can follow. */
    boolean isKnownToAll(CommitToken token) {
        return token.ring().equals(ring)
                && isRepresentative()
                && !tokenOriginated
                && token.tokenSeq() >= secondRoundSeq; // else one of the first round, sent again
    }

    void originateToken() {
        tokenOriginated = true;
        path.send(new Token(self, 0, 0, -1, self, ring, 0, 0, recovery.firstFlag(), List.of()), successor());
    }

    /** What is exchanged with the token. */
    Recovery recovery() {
        return recovery;
    }

    /** The token as it goes on while old packets are exchanged. */
    Token visited(Token token) {
        boolean flag = recovery.flag(token.recovering());
        var next = token.recovering() == flag ? token : path.withFlag(token, flag);
        recovery.visited(flag, next.seq(), next.aru());
        if (recovery.received(path.aru())) {
            old.received();
        }
        return next;
    }

    /** The exchange was broken off. */
    void restore() {
        path.restore(old.aru(), old.high());
    }

    /** Another ring is looked for. */
    void forgetToken() {
        tokenOriginated = false;
    }

    /** The ring is there: delivers what is left of the old one, and both configurations. */
    void install() {
        tokenOriginated = false;
        var together = old.survivors();
        int high = path.takeRecovered(old.id(), old.high());
        path.deliverOld(high);
        var left = installed.stream().filter(node -> !together.contains(node)).toList();
        var joined = members.stream().filter(node -> !together.contains(node)).toList();
        effects.add(new InstallTransitional(ring, together, left));
        path.deliverOldFrom(old.deliverable(), high);
        effects.add(new InstallRegular(ring, members, joined));
        installed = members;
        peers.install(installed, together);
        path.endRecovery(!joined.isEmpty());
        old.leave(ring);
    }
}
