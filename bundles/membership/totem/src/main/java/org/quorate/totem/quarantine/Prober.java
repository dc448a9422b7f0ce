package org.quorate.totem.quarantine;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.quorate.totem.RingSettings;
import org.quorate.totem.frame.FrameCodec;
import org.quorate.totem.frame.Multicast;
import org.quorate.totem.frame.QuarantineFrame;

/** Sends and answers probes. A probe's number consists of a series and an index within that series. */
final class Prober {
    /** The ring's packets are larger than this only if the transport fragments them to fit the path. */
    private static final int MAX_DATAGRAM_BYTES = 9000;

    /** Fills an Ethernet frame, also with encryption and relaying. */
    private static final int FRAGMENT_BYTES = 1350;

    /** The header of the packing in a multicast. */
    private static final int PACKING_BYTES = 8;

    /** A flag in an echo: its sender follows the evictions of a half, and does not ask for the device's vote while it is evicted. */
    private static final int KNOWS_HALVES = 1;

    /** A flag in an echo: its sender has received a large probe from the other node within the duration of a series. */
    private static final int RECEIVES_LARGE = 2;

    private static final long SERIES_NANOS = TimeUnit.SECONDS.toNanos(ProbeSeries.TICKS) / Quarantine.TICKS_PER_SECOND;

    /** When the last large probe of each node arrived. */
    private final Map<Integer, Long> largeProbeNanos = new HashMap<>();

    private final int self;
    private final Surroundings surroundings;
    private int largeBytes;
    private int lastSeries;
    private long delayNanos;

    Prober(RingSettings settings, Surroundings surroundings) {
        this.self = settings.self();
        this.surroundings = surroundings;
        use(settings);
    }

    void use(RingSettings settings) {
        int fullBytes = Multicast.HEADER_BYTES + PACKING_BYTES + settings.areaBytes();
        largeBytes = fullBytes <= MAX_DATAGRAM_BYTES ? fullBytes : FRAGMENT_BYTES;
    }

    int largeBytes() {
        return largeBytes;
    }

    /** Returns the number of a new series; never 0. */
    int nextSeries() {
        return ++lastSeries;
    }

    /** Records that a timer of this node was late. */
    void delayed(long nanos) {
        delayNanos += nanos;
    }

    /** Returns the sum of the timer delays. It wraps around, so only differences have a meaning. */
    int delayMillis() {
        return (int) TimeUnit.NANOSECONDS.toMillis(delayNanos);
    }

    void sendSmall(int node, int series, int index) {
        send(node, QuarantineFrame.MIN_BYTES, series, index);
    }

    void sendLarge(int node, int series, int index) {
        send(node, largeBytes, series, index);
    }

    private void send(int node, int bytes, int series, int index) {
        long number = (long) series << Integer.SIZE | index;
        surroundings.send(node, QuarantineFrame.probe(self, bytes, number).toFrame());
    }

    void answer(QuarantineFrame probe, long now) {
        int node = probe.sender();
        if (isLarge(probe) && (largeProbeNanos.size() < FrameCodec.MAX_NODES || largeProbeNanos.containsKey(node))) {
            largeProbeNanos.put(node, now);
        }
        int flags = KNOWS_HALVES | (receivesLargeFrom(node, now) ? RECEIVES_LARGE : 0);
        var echo = new QuarantineFrame(self, QuarantineFrame.ECHO, probe.bytes(), probe.number(), flags, delayMillis());
        surroundings.send(node, echo.toFrame());
    }

    /** Returns the direction in which large packets are lost, given the latest echo of a node that has returned no large probe. */
    PacketLoss.Direction direction(QuarantineFrame echo, long now) {
        boolean arriveThere = (echo.node() & RECEIVES_LARGE) != 0;
        if (arriveThere == receivesLargeFrom(echo.sender(), now)) {
            return PacketLoss.Direction.UNKNOWN;
        }
        return arriveThere ? PacketLoss.Direction.INBOUND : PacketLoss.Direction.OUTBOUND;
    }

    private boolean receivesLargeFrom(int node, long now) {
        var received = largeProbeNanos.get(node);
        return received != null && now - received < SERIES_NANOS;
    }

    static boolean knowsHalves(QuarantineFrame echo) {
        return (echo.node() & KNOWS_HALVES) != 0;
    }

    static boolean isLarge(QuarantineFrame echo) {
        return echo.bytes() > QuarantineFrame.MIN_BYTES;
    }

    static int series(QuarantineFrame echo) {
        return (int) (echo.number() >>> Integer.SIZE);
    }

    static int index(QuarantineFrame echo) {
        return (int) echo.number();
    }
}
