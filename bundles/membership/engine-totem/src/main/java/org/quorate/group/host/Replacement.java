package org.quorate.group.host;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.quorate.containment.PluginOrigin;
import org.quorate.ring.TransportUse;
import org.quorate.spi.transport.Transport;

/**
 * Exchanges the session in use for one of another bundle with the same transport, mostly a newer version of it. It is opened
 * beside, with the same settings; when it reaches whom the present one reaches, it is sent by, and the present one is closed. To
 * other nodes the two are one, so they are not asked. On the ring thread.
 *
 * <p>Another version of the same bundle is on probation after the switch: unless the token completes a rotation through it, the previous
 * version is opened again before the token is declared lost. A plugin that cannot be opened twice starts with the probation.
 */
final class Replacement {
    private static final System.Logger LOG = System.getLogger(Replacement.class.getName());

    private static final Duration LOOK = Duration.ofMillis(50);

    /** Links that are to be up need less; and who could not be opened is tried again after this. */
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    /** The second token proves that the first one was forwarded. */
    private static final int PROBATION_TOKENS = 2;

    /** Of the token timeout: longer than a token hold or one retransmission, and leaves two retransmissions for the way back. */
    private static final int PROBATION_PERCENT = 40;

    private final RingHost host;
    private final Wire wire;
    private final BooleanSupplier busy;
    private @Nullable Transport next;

    /** The transport to return to, while {@link #next} is on probation. */
    private @Nullable Transport previous;

    /** Why {@link #next} is not tried again; empty unless it was refused. */
    private String refusal = "";

    private int lastTokenSeq;

    /** Counts tokens without their retransmissions. */
    private long tokens;

    /** Of the transport that is exchanged. */
    private String name = "";

    /** @param busy whether the configuration changes, which goes first */
    Replacement(RingHost host, Wire wire, BooleanSupplier busy) {
        this.host = host;
        this.wire = wire;
        this.busy = busy;
    }

    /** This one is preferred to the one in use, which is still there; or is the one in use, and preferred again. */
    void by(Transport preferred) {
        var before = next;
        if (before != null) {
            wire.closeBeside(before);
        }
        next = wire.uses(preferred) ? null : preferred;
        previous = null;
        refusal = "";
        name = wire.name();
        if (next != null) {
            look(preferred);
            host.schedule(PATIENCE, () -> remind(preferred));
        }
    }

    /** Without any beside: this one is the only one from the next opening on, or there is none. */
    void use(@Nullable Transport only, String nameOfIt) {
        if (only != null && wire.uses(only)) {
            by(only);
        } else {
            end();
            wire.use(only, nameOfIt);
        }
    }

    /** Its bundle goes. */
    void lost(Transport gone) {
        var successor = next;
        if (successor == gone || previous == gone) {
            end();
        } else if (successor != null && wire.uses(gone)) {
            end();
            host.useNow(successor);
        }
    }

    void tokenReceived(int tokenSeq) {
        if (tokenSeq != lastTokenSeq) {
            lastTokenSeq = tokenSeq;
            tokens++;
        }
    }

    TransportUse useOf(Transport transport) {
        if (transport != next) {
            return wire.uses(transport) && wire.isOpen() ? TransportUse.IN_USE : TransportUse.UNUSED;
        }
        if (!refusal.isEmpty()) {
            return new TransportUse(TransportUse.State.REFUSED, refusal);
        }
        var detail = busy.getAsBoolean()
                ? "a configuration change is in progress"
                : wire.hasBeside()
                        ? "it does not reach nodes " + wire.unreached(host.members())
                        : "it has not carried the token yet";
        return new TransportUse(TransportUse.State.ON_TRIAL, detail);
    }

    private void end() {
        next = null;
        previous = null;
    }

    private void look(Transport successor) {
        if (next != successor || previous != null || !refusal.isEmpty()) {
            return;
        }
        if (busy.getAsBoolean()) {
            host.schedule(LOOK, () -> look(successor));
        } else if (!name.equals(wire.name())) {
            next = null; // another transport is in use meanwhile
        } else if (!wire.isOpen()) {
            next = null;
            host.useNow(successor);
        } else if (!wire.hasBeside() && !open(successor)) {
            if (!isUpdate(successor)) {
                host.schedule(PATIENCE, () -> look(successor));
            } else if (PluginOrigin.of(successor).builtIn()) { // these share their sockets
                refuse(successor, "it cannot be opened; see the node's log");
            } else {
                host.schedule(LOOK, () -> openAlone(successor)); // the report of a fault arrives first
            }
        } else if (reachesAll()) {
            previous = isUpdate(successor) ? wire.transport() : null;
            wire.succeed();
            startProbation(successor);
        } else {
            host.schedule(LOOK, () -> look(successor));
        }
    }

    private boolean isUpdate(Transport successor) {
        var present = wire.transport();
        return present != null
                && PluginOrigin.of(present)
                        .name()
                        .equals(PluginOrigin.of(successor).name());
    }

    /** The active session may hold the port that the successor needs. */
    private void openAlone(Transport successor) {
        if (next != successor || previous != null || busy.getAsBoolean() || !name.equals(wire.name())) {
            look(successor);
            return;
        }
        previous = wire.transport();
        host.useNow(successor);
        if (wire.isOpen()) {
            startProbation(successor);
        } else {
            refuse(successor, "it cannot be opened; see the node's log");
        }
    }

    private void startProbation(Transport successor) {
        watch(successor, tokens + PROBATION_TOKENS, tokens, System.nanoTime());
    }

    /** At the time {@code sinceNanos}, the count of tokens had reached {@code seen}. */
    private void watch(Transport successor, long needed, long seen, long sinceNanos) {
        if (next != successor) {
            return;
        }
        long counted = tokens;
        long now = System.nanoTime();
        long since = counted == seen ? sinceNanos : now;
        if (!wire.uses(successor)) {
            end(); // another transport is in use meanwhile
        } else if (previous == null || counted >= needed || host.members().size() <= 1) {
            end();
            LOG.log(Level.INFO, "ring: switched to the transport of another bundle without a membership change");
        } else if (busy.getAsBoolean()) {
            host.schedule(LOOK, () -> watch(successor, needed, counted, now));
        } else if (Duration.ofNanos(now - since).toMillis() > wire.tokenMillis() * (long) PROBATION_PERCENT / 100) {
            refuse(successor, "it did not carry the token");
        } else {
            host.schedule(LOOK, () -> watch(successor, needed, counted, since));
        }
    }

    private void refuse(Transport successor, String reason) {
        var back = previous;
        previous = null;
        refusal = reason;
        LOG.log(
                Level.WARNING,
                "ring: the transport of {0} was refused, and the previous one stays in use: {1}",
                PluginOrigin.of(successor),
                reason);
        if (back != null) {
            host.useNow(back);
        }
    }

    /** What both send in the meantime is of one process to others. */
    private boolean reachesAll() {
        wire.handOver();
        return wire.unreached(host.members()).isEmpty();
    }

    private boolean open(Transport successor) {
        try {
            wire.openSuccessor(successor);
            return true;
        } catch (IOException | RuntimeException | LinkageError e) { // an update of a built-in bundle has no guard
            wire.closeBeside(successor);
            LOG.log(
                    Level.WARNING,
                    "ring: the preferred transport of another bundle cannot be opened alongside the active one: {0}",
                    e instanceof IOException ? e.getMessage() : e.toString());
            return false;
        }
    }

    private void remind(Transport successor) {
        if (next == successor && wire.hasBeside() && !busy.getAsBoolean()) {
            LOG.log(
                    Level.WARNING,
                    "ring: the preferred transport of another bundle does not reach {0}; the active one stays in use",
                    wire.unreached(host.members()));
            host.schedule(PATIENCE.multipliedBy(6), () -> remind(successor));
        }
    }
}
