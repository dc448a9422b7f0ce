package org.quorate.group.host;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;
import org.quorate.spi.transport.FrameReceiver;
import org.quorate.spi.transport.Transport;
import org.quorate.spi.transport.TransportSession;
import org.quorate.spi.transport.TransportSettings;

/** Holds an open transport session and the nodes whose probes have arrived on it. Used on the ring thread. */
final class ProbedSession implements FrameReceiver {
    private final String name;
    private final Transport transport;
    private final TransportSettings settings;
    private final FrameReceiver receiver;
    private final Predicate<ProbedSession> isActive;
    private final TransportSession session;
    private final Set<Integer> heard = new HashSet<>();
    private final Set<Integer> senders = new HashSet<>();
    private long asked;
    private boolean carrying;

    private ProbedSession(
            SessionOpener opener,
            String name,
            Transport transport,
            TransportSettings settings,
            FrameReceiver receiver,
            Predicate<ProbedSession> isActive)
            throws IOException {
        this.name = name;
        this.transport = transport;
        this.settings = settings;
        this.receiver = receiver;
        this.isActive = isActive;
        this.session = opener.open(transport, settings, this);
    }

    /** Opens a session. {@code isActive} tells whether the ring currently sends only on it. */
    static ProbedSession open(
            SessionOpener opener,
            String name,
            Transport transport,
            TransportSettings settings,
            FrameReceiver receiver,
            Predicate<ProbedSession> isActive)
            throws IOException {
        return new ProbedSession(opener, name, transport, settings, receiver, isActive);
    }

    String name() {
        return name;
    }

    /** Returns the settings with which the session was opened. */
    TransportSettings settings() {
        return settings;
    }

    TransportSession session() {
        return session;
    }

    boolean hasFailed() {
        return session instanceof GuardedSession plugin && plugin.hasFailed();
    }

    Transport transport() {
        return transport;
    }

    /**
     * Broadcasts a probe, which announces that this node receives on this session with the settings that the
     * fingerprint identifies.
     */
    void ask(int self, long fingerprint) {
        asked = fingerprint;
        session.broadcast(Probe.encode(self, fingerprint));
        session.flush();
    }

    /**
     * Returns the nodes from which no probe with the same fingerprint has arrived on this session.
     *
     * @param anyFrame whether ring frames count too; a node that has switched already sends no probes
     */
    List<Integer> unheard(int self, Collection<Integer> nodes, boolean anyFrame) {
        return nodes.stream()
                .filter(node -> node != self && !heard.contains(node) && !(anyFrame && senders.contains(node)))
                .toList();
    }

    /** Returns whether any ring frame has arrived on this session. */
    boolean isCarrying() {
        return carrying;
    }

    /** Forwards ring frames and consumes probes, including those for another session that shares the sockets. */
    @Override
    public void received(ByteBuffer frame) {
        if (!Probe.isOne(frame)) {
            carrying = true;
            if (asked != 0 && !isActive.test(this)) {
                noteSender(frame);
            }
            receiver.received(frame);
        } else if (asked != 0 && Probe.fingerprint(frame) == asked) {
            heard.add(Probe.sender(frame));
        }
    }

    private void noteSender(ByteBuffer frame) {
        if (Probe.hasSender(frame)) {
            int sender = Probe.sender(frame);
            if (settings.nodes().stream().anyMatch(node -> node.nodeId() == sender)) {
                senders.add(sender);
            }
        }
    }

    /** Reports the node only for the active session. A healthy node may have no socket for the next or the previous one. */
    @Override
    public void refused(int nodeId) {
        if (isActive.test(this)) {
            receiver.refused(nodeId);
        }
    }

    @Override
    public OptionalLong stranger(int nodeId, InetAddress address) {
        return receiver.stranger(nodeId, address);
    }

    @Override
    public void isStrangerTo(int nodeId, long configVersion) {
        receiver.isStrangerTo(nodeId, configVersion);
    }

    @Override
    public boolean hasLeft(int nodeId) {
        return receiver.hasLeft(nodeId);
    }

    @Override
    public void dropped(Drop reason) {
        receiver.dropped(reason);
    }
}
