package org.quorate.group.host;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.quorate.config.plan.Relocation;
import org.quorate.spi.transport.Transport;
import org.quorate.totem.service.Cfg;
import org.quorate.totem.service.Changeover;

/**
 * Takes the node from one configuration to the next while the ring goes on. What is new is added at once; what others have to
 * understand is used when all have added it; what is old is let go when all use the new, and when the links that stay are up.
 * On the ring thread.
 */
final class LiveSettings implements Changeover.Steps {
    private static final System.Logger LOG = System.getLogger(LiveSettings.class.getName());

    private static final Duration LOOK = Duration.ofMillis(50);
    private static final Duration RETRY = Duration.ofSeconds(1);

    /** A link that is to be up, or a node that is to load a file, needs less. */
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    private final RingHost host;
    private final Wire wire;
    private final Transports transports;
    private final Changeover changeover;
    private NodeSettings current;
    private @Nullable NodeSettings next;
    private @Nullable NodeSettings waiting;

    /** Whether the next settings take a session of their own, and whether all is sent by it already. */
    private boolean takesSession;

    private boolean turned;

    /** Why the last settings are not used; null if they are, or still may be. */
    private @Nullable String refusal;

    LiveSettings(RingHost host, Wire wire, NodeSettings settings, Transports transports) {
        this.host = host;
        this.wire = wire;
        this.current = settings;
        this.transports = transports;
        this.changeover = new Changeover(settings.nodeId(), host::isAmongItsOwn, this);
        changeover.uses(settings.fingerprint());
    }

    Changeover changeover() {
        return changeover;
    }

    /** Whether this node is on its way to other settings. */
    boolean isUnderWay() {
        return next != null || waiting != null || changeover.isUnderWay();
    }

    /** Returns why the ring does not use the last settings yet; empty if it does. */
    Optional<String> pending() {
        if (refusal != null) {
            return Optional.of(refusal);
        }
        var wanted = next;
        if (wanted == null) {
            return Optional.empty();
        }
        return obstacle(wanted).or(() -> Optional.of("the members have not completed the switch"));
    }

    /** Goes there, from wherever it is. */
    void use(NodeSettings wanted) {
        refusal = null;
        if (changeover.isUnderWay()) {
            waiting = wanted;
            changeover.takeBack();
        } else if (next != null || !wanted.equals(current)) {
            load(wanted);
        }
    }

    private void load(NodeSettings wanted) {
        wire.closeBeside();
        next = null;
        turned = false;
        takesSession = current.relocation(wanted) != Relocation.BY_LINKS || !wire.canUpdate(wanted.links());
        if (takesSession && current.differsOnlyInVersion(wanted)) {
            host.reconfigureRing(wanted);
            settle(wanted); // a confirmation or a revert, which a transport without updates need not know of
        } else if (takesSession) {
            loadBeside(wanted);
        } else {
            loadInPlace(wanted);
        }
    }

    private void loadInPlace(NodeSettings wanted) {
        var both = current.beside(wanted);
        try {
            wire.update(both.links());
        } catch (IOException e) {
            refuse(wanted, String.valueOf(e.getMessage()));
            return;
        }
        host.reconfigureRing(both);
        if (both.equals(wanted)) {
            settle(wanted);
        } else {
            next = wanted;
            awaitLinks(wanted, both);
            host.schedule(PATIENCE, () -> remind(wanted));
        }
    }

    private void refuse(NodeSettings wanted, String why) {
        refusal = why;
        wire.bridge(false);
        LOG.log(
                Level.ERROR,
                "ring: configuration version {0} cannot be applied: {1}; the ring is unchanged",
                Long.toUnsignedString(wanted.version()),
                why);
    }

    // ---- a session that follows another

    private void loadBeside(NodeSettings wanted) {
        if (!wire.isOpen()) {
            wire.expect(wanted.links());
            adaptPackets(wanted);
            settle(wanted);
            transports.use(wanted.transport());
        } else if (current.relocation(wanted) == Relocation.BY_RESTART) {
            refuse(
                    wanted,
                    "some nodes keep their addresses, and others would have no link during the change; restart"
                            + " all nodes");
        } else if (!host.isSynchronised()) {
            next = wanted; // who is in the ring will be known then
            host.schedule(LOOK, () -> loadAgain(wanted));
        } else if (!host.isAmongItsOwn()) {
            refuse(
                    wanted,
                    "a member runs corosync, which cannot change its transport or addresses at run time;"
                            + " restart all nodes");
        } else if (openBeside(wanted)) {
            if (wanted.fingerprint() == current.fingerprint()) {
                // The members announce the change only after they have received this node's probes.
                changeover.preparesWithSameFingerprint();
            }
            host.reconfigureRing(current.beside(wanted));
            next = wanted;
            awaitOthers(wanted);
            host.schedule(PATIENCE, () -> remind(wanted));
        }
    }

    private void loadAgain(NodeSettings wanted) {
        if (next == wanted) {
            load(wanted);
        }
    }

    private boolean openBeside(NodeSettings wanted) {
        var transport = transports.find(wanted.transport());
        if (transport.isEmpty()) {
            refuse(
                    wanted,
                    "no bundle provides transport " + wanted.transport()
                            + "; change totem.transport, or copy a bundle that provides it to the deploy directory");
            return false;
        }
        try {
            wire.openBeside(transport.get(), wanted.transport(), wanted.links());
            refusal = null;
            return true;
        } catch (IOException e) {
            refuse(wanted, String.valueOf(e.getMessage()));
            return false;
        }
    }

    /** All must be heard by the new session before it is used; and this node, until all have said so. */
    private void awaitOthers(NodeSettings wanted) {
        if (next != wanted || turned) {
            return;
        }
        if (!wire.hasBeside() && !openBeside(wanted)) { // its bundle was away
            host.schedule(PATIENCE, () -> awaitOthers(wanted));
            return;
        }
        boolean all = wire.probe(wanted.fingerprint(), host.members()).isEmpty();
        if (!hasMajority(wanted)) {
            wire.bridge(true); // the other nodes may use either session, and this ring must not decide for them
        } else if (all && !changeover.isUnderWay()) {
            changeover.loaded(wanted.fingerprint(), current.staying(wanted));
        }
        host.schedule(LOOK, () -> awaitOthers(wanted));
    }

    private boolean hasMajority(NodeSettings wanted) {
        return Changeover.isMajority(host.members(), current.staying(wanted));
    }

    /** The bundle of a transport goes. */
    void lost(Transport transport) {
        if (wire.closeBeside(transport)) {
            LOG.log(Level.WARNING, "ring: the transport opened alongside the active one was removed");
        }
    }

    // ---- in one session

    /** A link is let go only if there is another one to each member. */
    private void awaitLinks(NodeSettings wanted, NodeSettings both) {
        if (next != wanted) {
            return;
        }
        if (uncarried(wanted, both).isEmpty()) {
            changeover.loaded(wanted.fingerprint());
        } else {
            host.schedule(LOOK, () -> awaitLinks(wanted, both));
        }
    }

    private List<Integer> uncarried(NodeSettings wanted, NodeSettings both) {
        return wanted.uncarried(both, host.members(), host.links());
    }

    private void remind(NodeSettings wanted) {
        if (next != wanted || turned) {
            return;
        }
        obstacle(wanted)
                .ifPresent(obstacle -> LOG.log(
                        Level.WARNING,
                        "ring: configuration version {0} is pending: {1}",
                        Long.toUnsignedString(wanted.version()),
                        obstacle));
        host.schedule(PATIENCE.multipliedBy(6), () -> remind(wanted));
    }

    private Optional<String> obstacle(NodeSettings wanted) {
        if (turned) {
            return Optional.empty();
        }
        var unreached = takesSession
                ? wire.probe(wanted.fingerprint(), host.members())
                : uncarried(wanted, current.beside(wanted));
        if (!unreached.isEmpty()) {
            return Optional.of(
                    takesSession
                            ? "nothing received yet from " + wanted.names(unreached)
                                    + " on the new transport and addresses"
                            : "no link to " + wanted.names(unreached) + " would remain up; see 'quorate ring links'");
        }
        if (takesSession && !hasMajority(wanted)) {
            return Optional.of(
                    "the switch needs more than half of the nodes in the ring; until then, this node uses both"
                            + " the old and the new transport and addresses");
        }
        var missing = changeover.waitsFor();
        return missing.isEmpty()
                ? Optional.empty()
                : Optional.of(wanted.names(missing) + " loaded a different configuration; check corosync.conf and the"
                        + " key there, then run 'quorate config reload' there");
    }

    @Override
    public void say(int step, long fingerprint) {
        host.send(Cfg.changeover(step, fingerprint));
    }

    /** Not in the midst of a packet that the transport hands over. */
    @Override
    public void activate() {
        host.execute(this::useNext);
    }

    private void useNext() {
        var wanted = next;
        if (wanted == null) {
            return;
        }
        try {
            send(wanted);
        } catch (IOException e) {
            LOG.log(Level.ERROR, "ring: {0}; retrying", e.getMessage());
            host.schedule(RETRY, this::useNext);
            return;
        }
        host.reconfigureRing(wanted);
        changeover.activated();
    }

    private void send(NodeSettings wanted) throws IOException {
        if (!takesSession) {
            wire.update(wanted.understanding(current).links());
            return;
        }
        if (!wire.hasBeside() && !openBeside(wanted)) {
            throw new IOException("transport " + wanted.transport() + " was closed before it was used");
        }
        turned = true;
        wire.turn();
        adaptPackets(wanted);
        transports.turned(wanted.transport());
    }

    /** The default of {@code netmtu} depends on the transport. */
    private void adaptPackets(NodeSettings wanted) {
        if (!wanted.transport().equals(current.transport())) {
            host.resizePackets(wanted);
        }
    }

    @Override
    public void cleanUp() {
        host.execute(this::forgetCurrent);
    }

    private void forgetCurrent() {
        var wanted = next;
        if (wanted == null) {
            return;
        }
        wire.closeBeside();
        try {
            wire.update(wanted.links());
        } catch (IOException e) {
            LOG.log(Level.ERROR, "ring: {0}; the previous key is still accepted", e.getMessage());
        }
        settle(wanted);
    }

    @Override
    public void takenBack() {
        host.execute(() -> {
            var wanted = waiting;
            waiting = null;
            changeover.uses(current.fingerprint());
            load(wanted == null ? current : wanted);
        });
    }

    private void settle(NodeSettings wanted) {
        wire.bridge(false);
        refusal = null;
        next = null;
        current = wanted;
        changeover.uses(wanted.fingerprint());
        host.settled(wanted);
        LOG.log(Level.INFO, "ring: configuration version {0} is active", Long.toUnsignedString(wanted.version()));
        var other = waiting;
        waiting = null;
        if (other != null) {
            use(other);
        }
    }
}
