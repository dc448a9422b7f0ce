package org.quorate.totem;

import java.util.List;
import java.util.concurrent.TimeUnit;
import org.quorate.totem.RingEffect.Arm;
import org.quorate.totem.RingEffect.Broadcast;
import org.quorate.totem.RingEffect.Disarm;
import org.quorate.totem.frame.HoldCancel;
import org.quorate.totem.frame.Token;

/**
 * Where the token is: under way, here for a moment, at rest here or elsewhere, or lost. Each node sees to its own hop, and
 * sends again what it sent last, however the token was lost. Why it is so is told in {@code docs/design/loss.md}.
 */
final class TokenWatch {
    /**
     * So long the token waits for the next message of a node that alone speaks: about as long as a program takes that makes a file
     * and then fills it. Others who begin to speak call for it.
     */
    private static final long LINGER_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    /** A node whose transport is exchanged has no socket for some hundred milliseconds, and is not gone. */
    private static final long EXCHANGE_NANOS = TimeUnit.MILLISECONDS.toNanos(400);

    /** Of the token timeout, where that is long. With corosync's default the next ring is there within a second. */
    private static final int DOUBT_DIVISOR = 6;

    private final int self;
    private final TokenPath path;
    private final TokenHold hold;
    private final List<RingEffect> effects;
    private final Rotation rotation;
    private final RepresentativeHop hop;
    private RingSettings settings;
    private boolean calling;
    private boolean overdue;
    private boolean hurries;
    private boolean goesRound;
    private long trustsUntilNanos = Long.MIN_VALUE;
    private long lingerUntilNanos;
    private long dueNanos;
    private long repeatAtNanos;
    private long missedAtNanos;
    private long sentAtNanos;

    TokenWatch(RingSettings settings, TokenPath path, Peers peers, List<RingEffect> effects) {
        this.self = settings.self();
        this.settings = settings;
        this.path = path;
        this.hold = path.hold();
        this.effects = effects;
        this.rotation = new Rotation(settings.tokenRetransmitNanos());
        this.hop = new RepresentativeHop(peers);
    }

    void use(RingSettings next) {
        settings = next;
        rotation.use(next.tokenRetransmitNanos());
    }

    /** Whether the token may rest, so that what is submitted must call for it. */
    boolean held() {
        return hold.held() || overdue;
    }

    /** Whether nobody had it for a whole token timeout. */
    boolean isLost(long now) {
        return now >= dueNanos;
    }

    /** Hardly any rotation takes longer. */
    long usualNanos() {
        return rotation.usualNanos();
    }

    /** How long the last rotation took, if it is not known yet and the token did not rest; else -1. */
    long takeRotation() {
        return rotation.takeNews();
    }

    // ---- it comes and goes

    /** Answers whether this shows that nobody is gone, whatever was said. */
    boolean returned(long now) {
        rotation.returned(now);
        lingerUntilNanos = now + LINGER_NANOS;
        boolean shows = hurries && goesRound;
        if (shows) {
            hurries = false;
            trustsUntilNanos = now + settings.tokenNanos();
        }
        return shows;
    }

    void visited() {
        calling = false;
        overdue = false;
    }

    /** It goes on, unless it stays here for a while. */
    void forward(Token token, int successor, long now) {
        if (hop.forwards(token, successor)) {
            hold.wake();
            effects.add(new Broadcast(new HoldCancel(self, path.ring())));
        }
        sentAtNanos = now;
        boolean fast = rotation.tookNanos() < settings.holdNanos() / 2;
        path.forward(token, successor, fast, now < lingerUntilNanos);
        await(now);
        boolean rests = hold.mayBeHeld();
        rotation.left(now, rests);
        if (rests) {
            repeatIn(settings.tokenRetransmitNanos(), now);
        } else {
            expect(now);
        }
        if (hold.atHand()) {
            arm(RingTimer.HOLD, hold.lingers() ? lingerUntilNanos - now : settings.holdNanos(), now);
        } else {
            effects.add(new Disarm(RingTimer.HOLD));
        }
    }

    /** The first one of a ring, or one that forms it, was sent. */
    void sent(long now) {
        await(now);
        expect(now);
    }

    /** The nodes of another ring take another time. */
    void forget() {
        rotation.forget();
        hurries = false;
        trustsUntilNanos = Long.MIN_VALUE;
    }

    /** The next node has it: from there on it is in the care of others. */
    void arrived(long now) {
        repeatIn(hurries ? settings.joinNanos() : settings.tokenRetransmitNanos(), now);
    }

    /** The ring is over. */
    void stop() {
        hop.reset();
        visited();
        effects.add(new Disarm(RingTimer.TOKEN));
        effects.add(new Disarm(RingTimer.TOKEN_RETRANSMIT));
        effects.add(new Disarm(RingTimer.HOLD));
    }

    private void await(long now) {
        dueNanos = now + settings.tokenNanos();
        goesRound = hurries;
        long pause = hold.mayBeHeld() ? settings.holdNanos() : 0;
        arm(
                RingTimer.TOKEN,
                hurries ? Math.min(momentNanos() + pause, settings.tokenNanos()) : settings.tokenNanos(),
                now);
    }

    /** While it is waited for only a moment, it is sent and called for often: who is back within that moment is to pass it on in time. */
    private void expect(long now) {
        long patience = rotation.patienceNanos();
        repeatIn(hurries ? Math.min(patience, settings.joinNanos()) : patience, now);
    }

    private void repeatIn(long delayNanos, long now) {
        repeatAtNanos = now + delayNanos;
        arm(RingTimer.TOKEN_RETRANSMIT, delayNanos, now);
    }

    private void repeatWithin(long delayNanos, long now) {
        if (now + delayNanos < repeatAtNanos) {
            repeatIn(delayNanos, now);
        }
    }

    private void arm(RingTimer timer, long delayNanos, long now) {
        effects.add(new Arm(timer, now + delayNanos));
    }

    /**
     * Somebody may be gone: until the token has gone round once more it is waited for only for a moment. Answers whether that is
     * news; it is not for a token timeout after the last time that it was not so.
     */
    boolean hurry(long now) {
        if (hurries || now < trustsUntilNanos) {
            return false;
        }
        hurries = true;
        goesRound = false;
        arm(RingTimer.TOKEN, Math.min(momentNanos(), Math.max(0, dueNanos - now)), now);
        repeatWithin(settings.joinNanos(), now);
        return true;
    }

    private long momentNanos() {
        long moment = Math.max(EXCHANGE_NANOS, settings.tokenNanos() / DOUBT_DIVISOR);
        return Math.min(settings.tokenNanos(), Math.max(moment, 2 * rotation.usualNanos()));
    }

    // ---- it rests, or is lost

    /** Something is to be sent: an idle ring lets the token go. */
    void wake(long now) {
        if (held() && !calling) {
            calling = !hold.atHand();
            call();
            letGo(now);
        }
    }

    /** Until the token is here: the call may be lost, and so may the token of a ring at rest. */
    private void call() {
        if (calling) {
            hop.cancelled();
            effects.add(new Broadcast(new HoldCancel(self, path.ring())));
        }
    }

    /** Another node has something to send. */
    void called(long now) {
        hop.cancelled();
        if (overdue && now - missedAtNanos >= settings.joinNanos() / 2) {
            missedAtNanos = now; // the caller waits now, however patient this node has become
            retransmit(true, now);
        }
        letGo(now);
    }

    /** If the token is at hand, what waits here goes with it; else it is expected now, and calls do not put that off. */
    private void letGo(long now) {
        boolean first = !hold.lingers();
        var token = path.letGo();
        if (token != null) {
            lingerUntilNanos = first ? now + LINGER_NANOS : lingerUntilNanos;
            var next = path.prolong(token);
            path.deliver(); // nobody waits for the token, but somebody here for the message that woke the ring
            forward(next, path.successor(), now);
        } else {
            repeatWithin(rotation.patienceNanos(), now);
        }
    }

    /**
     * It did not come.
     *
     * @param operational else no token rests, and nobody calls
     */
    void missed(boolean operational, long now) {
        overdue = operational; // lost, or it rests without our knowing
        missedAtNanos = now;
        calling |= overdue && (hurries || path.waits());
        call();
        long remaining = sentAtNanos + settings.tokenRetransmitNanos() - now;
        if (remaining > 0 && !hop.allowsEarlyRetransmission()) {
            repeatIn(remaining, now);
            return;
        }
        retransmit(operational, now);
        rotation.repeated();
        expect(now);
    }

    private void retransmit(boolean operational, long now) {
        path.sendAgain();
        sentAtNanos = now;
        if (operational) {
            hop.retransmitted();
        }
    }

    /** It goes on as it is. */
    void release(long now) {
        boolean rested = !hold.lingers();
        path.sendAgain();
        rotation.left(now, rested);
        expect(now);
    }
}
