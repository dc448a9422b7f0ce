package org.quorate.totem.service;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.quorate.totem.Ring;
import org.quorate.totem.RingEffect;
import org.quorate.totem.RingEvent;
import org.quorate.totem.RingSettings;
import org.quorate.totem.RingTimer;
import org.quorate.totem.Sequel;
import org.quorate.totem.frame.Frame;
import org.quorate.totem.frame.Join;
import org.quorate.totem.frame.Multicast;
import org.quorate.totem.frame.RingId;
import org.quorate.totem.frame.Token;
import org.quorate.totem.pack.Assembler;
import org.quorate.totem.quarantine.DeviceBacking;
import org.quorate.totem.quarantine.PacketLoss;
import org.quorate.totem.quarantine.Quarantine;
import org.quorate.totem.quarantine.Quarantined;
import org.quorate.totem.quarantine.Surroundings;
import org.quorate.totem.relay.Relay;

/**
 * A whole node without its surroundings: ring, relay, quarantine, packing, synchronisation, services. What happens goes in by {@link
 * #on}; what is to be done comes out through the {@link Host}, in order.
 */
public final class Executive {
    /** Who carries out what the executive asks for. It must not call back into {@link #on}. */
    public interface Host {
        /** An effect that is not the executive's own: all but the deliveries and the two installations. */
        void perform(RingEffect effect);

        /** A new ring; the services are about to synchronise. */
        void installed(RingId ring, List<Integer> members);

        /** The services have synchronised: ordinary messages flow. */
        void synchronised();

        /** Those who come from the old ring together; what is delivered until the new one is of the old one. */
        default void transitional(RingId ring, List<Integer> members) {}

        /** A frame for the ring, however it came, before the ring has it. */
        default void received(Frame frame) {}

        /** What the services get next is of the packet with this number. */
        default void delivering(int seq) {}

        /** A packet in its place in the order, as all members have it. */
        default void delivered(Multicast multicast) {}

        /** Returns whether a ring of these nodes would be quorate. A host that always returns false disables the quarantine. */
        default boolean hasQuorum(Collection<Integer> nodes) {
            return false;
        }

        /** Returns whether a quorum device would make these nodes quorate. */
        default DeviceBacking deviceBacking(Collection<Integer> nodes) {
            return DeviceBacking.NONE;
        }

        /** Reports, after a change, the losses of large packets that stall the ring and have not led to an eviction. */
        default void stalledBy(List<PacketLoss> losses) {}

        /** Reports all quarantined nodes after a change. */
        default void quarantined(List<Quarantined> nodes) {}

        /**
         * Starts to store a ring sequence number, without waiting for the disk. The host calls {@link Executive#reserved} afterwards. A
         * host that has never called that method is not asked.
         */
        default void reserve(long sequence) {}
    }

    /** A synchronisation that has stood still for so many token timeouts will do so for ever. */
    private static final int STANDSTILL_TOKENS = 10;

    private final Ring ring;
    private final Relay relay;
    private final Quarantine quarantine;
    private final SharedTimer timer;
    private final int self;
    private final Host host;
    private final Map<Integer, Service> services = new TreeMap<>();
    private final Synchronisation synchronisation;
    private final Queue<RingEvent> events = new ArrayDeque<>();

    /** The quarantine's requests to the ring. They wait until the ring's previous effects have been applied. */
    private final Queue<Supplier<List<RingEffect>>> evictions = new ArrayDeque<>();

    private final Map<Integer, Assembler> normal = new HashMap<>();
    private final Map<Integer, Assembler> synchronising = new HashMap<>();
    private final Set<Integer> acceptingUnicasts = new HashSet<>();
    private Map<Integer, Assembler> current = normal;
    private List<Integer> members = List.of();
    private List<Integer> transitional = List.of();
    private long standstillNanos;
    private long movedNanos;
    private boolean installed;
    private boolean running;
    private boolean inTurn;

    /** The services have had all that is in the next packet. */
    private boolean deliveredAhead;

    private long nowNanos;
    private long malformed;

    /** A node that has not started. */
    public Executive(RingSettings settings, Host host) {
        this.ring = new Ring(settings);
        this.self = settings.self();
        this.timer = new SharedTimer(host::perform);
        this.relay = new Relay(settings, timer::performForRelay);
        this.quarantine = new Quarantine(settings, new QuarantineSurroundings());
        ring.deferReceiveFailureWhile(quarantine::awaitsDiagnosis);
        this.host = host;
        this.standstillNanos = STANDSTILL_TOKENS * settings.tokenNanos();
        this.synchronisation = new Synchronisation(
                message -> on(new RingEvent.SubmittedToSynchronise(message), nowNanos), services::get, this::process);
    }

    /** Adds a service. On a ring that runs, {@link RingEvent.Reform} lets it take part. */
    public void add(Service service) {
        services.put(service.id(), service);
    }

    /** Removes a service. */
    public void remove(Service service) {
        services.remove(service.id(), service);
    }

    /** Whether the services have stood still for so long that the next event, whatever it is, makes the ring form anew. */
    public boolean isStuck(long nowNanos) {
        return !synchronisation.isIdle() && nowNanos - movedNanos > standstillNanos;
    }

    /** Applies an event, and what follows from it. May be called by services. */
    public void on(RingEvent event, long nowNanos) {
        events.add(event);
        if (running) {
            return;
        }
        this.nowNanos = nowNanos;
        if (isStuck(nowNanos)) {
            movedNanos = nowNanos;
            events.add(new RingEvent.Reform());
        }
        running = true;
        try {
            for (var next = events.poll(); next != null; next = events.poll()) {
                handle(next);
                while (!evictions.isEmpty()) {
                    evictions.remove().get().forEach(this::apply);
                }
            }
        } finally {
            running = false;
        }
    }

    /** Tells the members that the host is about to replace its transport, so that this node may be silent for up to a token timeout. */
    public void transportChanging(long nowNanos) {
        ring.suspendHeartbeats(nowNanos).forEach(frame -> apply(new RingEffect.Broadcast(frame)));
    }

    /**
     * Records that a ring sequence number is on disk, so that {@link RingEffect.Persist} has nothing to do up to that number. The first
     * call precedes {@link RingEvent.Started}; see {@link Quarantine#firstReservation}.
     */
    public void reserved(long sequence, long nowNanos) {
        quarantine.reserved(sequence, nowNanos);
    }

    /** Records that the cluster file system has the same copy on all members. */
    public void stateTransferred(long nowNanos) {
        quarantine.stateTransferred(nowNanos);
    }

    /** Puts a service's message into the order; it was begun with {@link Message#begin}. */
    public void send(ByteBuffer message) {
        on(
                inTurn
                        ? new RingEvent.SubmittedToSynchronise(message.array())
                        : new RingEvent.Submitted(message.array(), Sequel.ANY),
                nowNanos);
    }

    /**
     * Sends a service's message that fits in one packet directly to some members. It may be lost or repeated, and is accepted only in the
     * current ring. While the ring changes, or if a receiver lacks support, this acts like {@link #send}.
     */
    public void sendUnordered(Collection<Integer> nodes, ByteBuffer message, long nowNanos) {
        if (isOperational() && acceptingUnicasts.containsAll(nodes)) {
            var packet = Multicast.unicast(message.array(), self, ring.ring());
            nodes.forEach(node -> apply(new RingEffect.Send(node, packet)));
        } else {
            on(new RingEvent.Submitted(message.array(), Sequel.ANY), nowNanos);
        }
    }

    private boolean isOperational() {
        return isSynchronised() && ring.phase() == Ring.Phase.OPERATIONAL;
    }

    /** Whether ordinary messages flow: a ring is there, and its services have synchronised. */
    public boolean isSynchronised() {
        return installed && synchronisation.isIdle();
    }

    /** The ring below. */
    public Ring ring() {
        return ring;
    }

    /** Packets of members that made no sense. */
    public long malformed() {
        return malformed;
    }

    private void handle(RingEvent event) {
        switch (event) {
            case RingEvent.FrameReceived(var frame) -> {
                var own = relay.received(frame, nowNanos);
                if (own instanceof Multicast packet && packet.isUnicast()) {
                    unicast(packet);
                } else if (own != null && quarantine.admits(own, nowNanos)) {
                    host.received(own);
                    long tokens = ring.tokens();
                    tellRing(own == frame ? event : new RingEvent.FrameReceived(own));
                    if (ring.tokens() != tokens && own instanceof Token token) {
                        quarantine.visited(token, nowNanos);
                    }
                }
            }
            case RingEvent.TimerExpired(var expired)
            when expired == RingTimer.REPORT ->
                timer.expired(nowNanos, () -> relay.tick(nowNanos), () -> quarantine.tick(nowNanos));
            case RingEvent.Started _ -> {
                tellRing(event);
                relay.start(nowNanos);
            }
            case RingEvent.Reconfigured(var settings) -> {
                standstillNanos = STANDSTILL_TOKENS * settings.tokenNanos();
                tellRing(event);
                relay.use(settings, nowNanos);
                quarantine.use(settings);
            }
            case RingEvent.Synchronised _ when !synchronisation.isIdle() -> {
                // The old ring's synchronisation ended with the event that brought a new ring.
            }
            default -> tellRing(event);
        }
    }

    private void unicast(Multicast packet) {
        if (!isOperational() || !packet.isOf(ring.ring()) || !members.contains(packet.originator())) {
            return;
        }
        int length = packet.bytes().length - Multicast.HEADER_BYTES;
        if (Message.isFor(Message.SERVICES, packet.bytes(), Multicast.HEADER_BYTES, length)) {
            serviceMessage(
                    packet.originator(),
                    content(Message.SERVICES, packet.bytes(), Multicast.HEADER_BYTES, length),
                    false);
        } else {
            malformed++;
        }
    }

    private void tellRing(RingEvent event) {
        for (var effect : ring.on(event, nowNanos)) {
            apply(effect);
        }
    }

    private void apply(RingEffect effect) {
        switch (effect) {
            case RingEffect.Broadcast(var frame) -> {
                if (!quarantine.hasWithdrawn() || frame instanceof Join join && join.isLeave()) {
                    host.perform(effect);
                    relay.broadcast(frame);
                }
            }
            case RingEffect.Send(var node, var frame) -> {
                if (!quarantine.hasWithdrawn() || node == self) {
                    host.perform(effect);
                    relay.send(node, frame);
                }
            }
            case RingEffect.PhaseChanged(var from, var to, var _) -> {
                host.perform(effect);
                quarantine.phaseChanged(from, to, nowNanos);
            }
            case RingEffect.DeliverAhead(var part) -> {
                deliveredAhead = true;
                unpack(part);
            }
            case RingEffect.Deliver(var multicast) -> deliver(multicast);
            case RingEffect.InstallTransitional install -> {
                synchronisation.abort();
                transitional = install.members();
                host.transitional(install.ring(), transitional);
                normal.keySet().retainAll(install.members());
            }
            case RingEffect.InstallRegular install -> install(install);
            default -> host.perform(effect);
        }
    }

    private void install(RingEffect.InstallRegular install) {
        installed = true;
        members = install.members();
        movedNanos = nowNanos;
        synchronising.clear();
        acceptingUnicasts.clear();
        current = synchronising;
        quarantine.installed(members, nowNanos);
        host.installed(install.ring(), install.members());
        for (var service : services.values()) {
            service.syncBegin(install.ring(), transitional, install.members());
        }
        var own = services.values().stream()
                .filter(Service::synchronises)
                .map(Service::id)
                .toList();
        synchronisation.begin(install.ring(), install.members(), own);
    }

    /** A service's turn: what it sends now belongs to the synchronisation. */
    private void process(Service service) {
        inTurn = true;
        try {
            service.syncProcess();
        } finally {
            inTurn = false;
        }
    }

    private void deliver(Multicast multicast) {
        host.delivered(multicast);
        if (!synchronisation.isIdle()) {
            quarantine.delivered(multicast);
            if (multicast.supportsUnicasts()) {
                acceptingUnicasts.add(multicast.originator());
            }
        }
        if (!deliveredAhead) {
            unpack(multicast);
        }
        deliveredAhead = false;
    }

    private void unpack(Multicast multicast) {
        host.delivering(multicast.seq());
        if (!members.contains(multicast.originator())) {
            malformed++; // came inside the packet of another, as one of the old ring
            return;
        }
        var assembler = current.computeIfAbsent(multicast.originator(), _ -> new Assembler());
        if (!assembler.receive(multicast, this::message)) {
            malformed++;
        }
    }

    private void message(int sender, byte[] data, int offset, int length) {
        if (Message.isFor(Message.SERVICES, data, offset, length)) {
            serviceMessage(sender, content(Message.SERVICES, data, offset, length), true);
        } else if (Message.isFor(Message.SYNC, data, offset, length)) {
            movedNanos = nowNanos;
            var progress = synchronisation.delivered(sender, content(Message.SYNC, data, offset, length));
            if (progress == Synchronisation.Progress.FINISHED) {
                current = normal;
                on(new RingEvent.Synchronised(), nowNanos);
                host.synchronised();
                quarantine.synchronised(nowNanos);
            }
        } else {
            malformed++;
        }
    }

    private void serviceMessage(int sender, ByteBuffer message, boolean ordered) {
        if (message.remaining() < Message.HEADER_BYTES || message.getInt(8) > message.remaining()) {
            malformed++;
            return;
        }
        int id = message.getInt(0);
        var service = services.get(id >>> 16);
        if (service != null && ordered) {
            service.delivered(id & 0xFFFF, sender, message);
        } else if (service != null) {
            service.receivedUnordered(id & 0xFFFF, sender, message);
        }
    }

    private static ByteBuffer content(byte[] prefix, byte[] data, int offset, int length) {
        return ByteBuffer.wrap(data, offset + prefix.length, length - prefix.length)
                .slice()
                .order(ByteOrder.LITTLE_ENDIAN);
    }

    private final class QuarantineSurroundings implements Surroundings {
        @Override
        public long ringSequence() {
            return ring.ring().sequence();
        }

        @Override
        public List<Integer> members() {
            return ring.members();
        }

        @Override
        public boolean isOperational() {
            return ring.phase() == Ring.Phase.OPERATIONAL;
        }

        @Override
        public boolean hasQuorum(Collection<Integer> nodes) {
            return host.hasQuorum(nodes);
        }

        @Override
        public DeviceBacking deviceBacking(Collection<Integer> nodes) {
            return host.deviceBacking(nodes);
        }

        @Override
        public void stalledBy(List<PacketLoss> losses) {
            host.stalledBy(losses);
        }

        @Override
        public void send(int node, Frame frame) {
            host.perform(new RingEffect.Send(node, frame));
            relay.send(node, frame);
        }

        @Override
        public void evict(int node, String reason) {
            evictions.add(() -> ring.evict(node, reason, nowNanos));
        }

        @Override
        public void withdraw(String reason) {
            evictions.add(() -> ring.withdraw(reason, nowNanos));
        }

        @Override
        public void reserve(long sequence) {
            host.reserve(sequence);
        }

        @Override
        public void schedule(long deadlineNanos) {
            timer.scheduleQuarantine(deadlineNanos);
        }

        @Override
        public void changed(List<Quarantined> nodes) {
            host.quarantined(nodes);
        }
    }
}
