package org.quorate.group.host;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.quorate.ring.AuthenticationFailures;
import org.quorate.ring.LinkStatus;
import org.quorate.spi.transport.FrameReceiver;
import org.quorate.spi.transport.Transport;
import org.quorate.spi.transport.TransportSettings;
import org.quorate.totem.frame.Frame;
import org.quorate.totem.frame.FrameCodec;

/**
 * The transport in use. For a while there may be none: what is sent then is lost, as on any network. While one takes the place
 * of another, both receive; what comes twice the ring drops.
 */
final class Wire {
    private static final System.Logger LOG = System.getLogger(Wire.class.getName());

    /** Two sessions may wait for different things; so long neither is waited for, when the ring's frames may come by both. */
    private static final long TURN_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    /** The same while only probes come by the one that is to follow, which may take long: till then nothing is urgent there. */
    private static final long LOOK_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    private final FrameReceiver receiver;
    private final SessionOpener opener;
    private final Runnable beforeChange;
    private final ByteBuffer encoded =
            ByteBuffer.allocateDirect(FrameCodec.MAX_BYTES).order(ByteOrder.LITTLE_ENDIAN);

    private TransportSettings settings;
    private @Nullable Transport transport;
    private String name = "";

    /** All is sent by this one. */
    private volatile @Nullable ProbedSession active;

    /** The one that is to follow, or the one before; it only receives. */
    private @Nullable ProbedSession beside;

    /** Which of the two that is. */
    private boolean turned;

    /** Whether the ring also sends on the session that is to follow. */
    private boolean bridging;

    /** Why the last attempt to open a session failed; null once one is open. */
    private volatile @Nullable OpenFailure failure;

    /** @param beforeChange runs before a change that may interrupt the traffic, while the active session still sends */
    Wire(TransportSettings settings, FrameReceiver receiver, SessionOpener opener, Runnable beforeChange) {
        this.beforeChange = beforeChange;
        this.opener = opener;
        this.settings = settings;
        this.receiver = receiver;
    }

    // ---- from any thread

    /** Ends the waiting of the ring thread. */
    void wakeup() {
        var current = active;
        if (current != null) {
            current.session().wakeup();
        }
    }

    /** Name of the transport, while it is open. */
    Optional<String> openName() {
        return Optional.ofNullable(active).map(ProbedSession::name);
    }

    List<LinkStatus> links() {
        var current = active;
        var failed = failure;
        return current != null ? current.session().links() : failed == null ? List.of() : failed.links();
    }

    List<AuthenticationFailures> authenticationFailures() {
        var current = active;
        return current == null ? List.of() : current.session().authenticationFailures();
    }

    Map<Integer, String> linkProblems() {
        var current = active;
        var failed = failure;
        return current != null ? current.session().linkProblems() : failed == null ? Map.of() : failed.problems();
    }

    boolean isOpen() {
        return active != null;
    }

    // ---- on the ring thread

    /** Another one of the same name from the next opening on. */
    void use(Transport next) {
        use(next, name);
    }

    /** Another one from the next opening on, or none. */
    void use(@Nullable Transport next, String nextName) {
        announceChange();
        close();
        failure = null;
        transport = next;
        name = nextName;
    }

    private void announceChange() {
        if (isOpen()) {
            beforeChange.run();
            flush();
        }
    }

    /** Answers whether it was opened now; it may be open already, or there may be none. */
    boolean open() throws IOException {
        var next = transport;
        if (next == null || isOpen()) {
            return false;
        }
        try {
            active = open(next, name, settings);
        } catch (IOException e) {
            var failed = new OpenFailure(settings.local(), String.valueOf(e.getMessage()));
            if (!failed.equals(failure)) {
                failure = failed;
                failed.message()
                        .lines()
                        .forEach(reason ->
                                LOG.log(Level.ERROR, "transport {0}: {1}; retrying every second", name, reason));
            }
            throw e;
        }
        failure = null;
        return true;
    }

    private ProbedSession open(Transport next, String nextName, TransportSettings with) throws IOException {
        var opened = ProbedSession.open(opener, nextName, next, with, receiver, this::isOnlySender);
        LOG.log(Level.INFO, "transport {0}: open", nextName);
        return opened;
    }

    private boolean isOnlySender(ProbedSession session) {
        return session == active && bridge() == null;
    }

    /** Whether {@link #update} can lead to these settings. */
    boolean canUpdate(TransportSettings next) {
        var current = active;
        return current == null || current.session().canUpdate(next);
    }

    /** Other settings, of the session that is open and of those to come. */
    void update(TransportSettings next) throws IOException {
        var current = active;
        if (current != null && !next.equals(settings)) {
            current.session().update(next);
        }
        settings = next;
    }

    /** Of the next session, while none is open. */
    void expect(TransportSettings next) {
        settings = next;
    }

    // ---- one after the other

    /** Opens a session that is to follow the present one; it is heard, and nothing is sent by it but probes. */
    void openBeside(Transport next, String nextName, TransportSettings with) throws IOException {
        announceChange();
        closeBeside();
        turned = false;
        beside = open(next, nextName, with);
    }

    /** Opens and closes a session alongside the active one, unless one of that name is open already. */
    void tryBeside(Transport next, String nextName) throws IOException {
        if (beside == null || !beside.name().equals(nextName)) {
            announceChange();
            ProbedSession.open(opener, nextName, next, settings, receiver, _ -> false)
                    .session()
                    .close();
        }
    }

    boolean hasBeside() {
        return beside != null;
    }

    /** Tells others that this node is ready for it, and answers who of the members was not heard yet. */
    List<Integer> probe(long fingerprint, Collection<Integer> members) {
        var following = beside;
        if (following == null) {
            return List.copyOf(members);
        }
        following.ask(settings.localNodeId(), fingerprint);
        return following.unheard(settings.localNodeId(), members, bridging);
    }

    /** Sets whether the ring sends on both sessions until the {@link #turn}, so that it merges with nodes that use either. */
    void bridge(boolean on) {
        bridging = on;
    }

    private @Nullable ProbedSession bridge() {
        return bridging && !turned ? beside : null;
    }

    /** From now on all is sent by the session beside, and the present one only receives. */
    void turn() {
        var following = beside;
        if (following != null) {
            flush();
            beside = active;
            active = following;
            turned = true;
            transport = following.transport();
            name = following.name();
            settings = following.settings();
        }
    }

    // ---- a session of the same transport, but of another bundle

    /** Of the transport in use, open or not. */
    String name() {
        return name;
    }

    @Nullable
    Transport transport() {
        return transport;
    }

    int tokenMillis() {
        return settings.tokenMillis();
    }

    /** Whether this one is used, or will be once it can be opened. */
    boolean uses(Transport other) {
        return transport == other;
    }

    /** Opens a session that is to take the place of the present one, which other nodes do not notice. */
    void openSuccessor(Transport next) throws IOException {
        openBeside(next, name, settings);
        handOver();
    }

    /** The members that the session beside does not reach, though the present one does; all, until something came by it. */
    List<Integer> unreached(Collection<Integer> members) {
        var present = active;
        var following = beside;
        var others =
                members.stream().filter(node -> node != settings.localNodeId()).toList();
        if (present == null || following == null || !following.isCarrying()) {
            return others;
        }
        var now = unconnected(present, others);
        return unconnected(following, others).stream()
                .filter(node -> !now.contains(node))
                .toList();
    }

    /** A node is connected unless links to it are watched, and none is up. */
    private static List<Integer> unconnected(ProbedSession active, Collection<Integer> members) {
        var links = active.session().links();
        return members.stream()
                .filter(node -> links.stream()
                                .anyMatch(link ->
                                        link.nodeId() == node && link.quality().isPresent())
                        && links.stream().noneMatch(link -> link.nodeId() == node && link.connected()))
                .toList();
    }

    /** The session beside takes the place of the present one, which is closed. */
    void succeed() {
        announceChange();
        handOver();
        turn();
        closeBeside();
    }

    /** The session beside goes on where the present one is. */
    void handOver() {
        var present = active;
        var following = beside;
        if (present != null && following != null) {
            following.session().takeOver(present.session().handOver());
        }
    }

    // ---- the end

    /** Whoever is not sent by is over. */
    void closeBeside() {
        var over = beside;
        if (over != null) {
            beside = null;
            close(over);
        }
    }

    /** Its bundle goes. Answers whether a session of it was beside. */
    boolean closeBeside(Transport gone) {
        var over = beside;
        boolean found = over != null && over.transport() == gone;
        if (found) {
            closeBeside();
        }
        return found;
    }

    /** Closes the sessions of plugins that have failed. */
    void closeFailed() {
        if (beside != null && beside.hasFailed()) {
            closeBeside();
        }
        var current = active;
        if (current != null && current.hasFailed()) {
            closeActive();
        }
    }

    void close() {
        closeBeside();
        closeActive();
    }

    private void closeActive() {
        var current = active;
        if (current != null) {
            active = null;
            close(current);
        }
    }

    private static void close(ProbedSession over) {
        over.session().close();
        LOG.log(Level.INFO, "transport {0}: closed", over.name());
    }

    // ---- frames

    /** Hands what arrives to the receiver, waiting so long for the first. Answers false if there is no transport. */
    boolean receive(long timeoutNanos) {
        var current = active;
        var other = beside;
        if (current != null) {
            long most = other == null ? timeoutNanos : turned || bridging ? TURN_NANOS : LOOK_NANOS;
            current.session().receive(Math.min(timeoutNanos, most));
        }
        if (other != null && other == beside) {
            other.session().receive(0);
        }
        return current != null;
    }

    /** To all others. */
    void broadcast(Frame frame) {
        var current = active;
        if (current != null) {
            current.session().broadcast(encode(frame));
        }
        var second = bridge();
        if (second != null) {
            second.session().broadcast(encode(frame));
        }
    }

    /** To one other, at once. */
    void send(int node, Frame frame) {
        var current = active;
        if (current != null) {
            current.session().send(node, encode(frame));
        }
        var second = bridge();
        if (second != null) {
            second.session().send(node, encode(frame));
        }
        flush();
    }

    void flush() {
        var current = active;
        if (current != null) {
            current.session().flush();
        }
        var second = bridge();
        if (second != null) {
            second.session().flush();
        }
    }

    private ByteBuffer encode(Frame frame) {
        encoded.clear();
        FrameCodec.encode(frame, encoded);
        return encoded.flip();
    }
}
