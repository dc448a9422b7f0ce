package org.quorate.transport.session.metrics;

import java.util.Arrays;
import java.util.concurrent.atomic.AtomicLongArray;
import org.quorate.link.LinkSettings;
import org.quorate.spi.metrics.DurationHistogram;
import org.quorate.spi.metrics.MetricSink;

/** Totals by link number. Thread safe; recording neither allocates nor locks. */
public final class LinkTraffic {
    private static final double[] PING_BOUNDS = {0.0001, 0.00025, 0.0005, 0.001, 0.002, 0.005, 0.01, 0.025, 0.1, 0.5, 2
    };

    /** Shared by the sessions of all transports, so that the totals continue when one session replaces another. */
    public static final LinkTraffic OF_NODE = new LinkTraffic();

    private final AtomicLongArray sent = new AtomicLongArray(LinkSettings.MOST_LINKS);
    private final AtomicLongArray received = new AtomicLongArray(LinkSettings.MOST_LINKS);
    private final DurationHistogram[] pings = new DurationHistogram[LinkSettings.MOST_LINKS];

    private LinkTraffic() {
        Arrays.setAll(pings, _ -> DurationHistogram.withBounds(PING_BOUNDS));
    }

    /** Counts UDP payload that was passed to a socket. */
    public void sent(int link, long bytes) {
        sent.addAndGet(link, bytes);
    }

    /** Counts UDP payload that was read from a socket, whether or not it is valid. */
    public void received(int link, long bytes) {
        received.addAndGet(link, bytes);
    }

    /** Records the round-trip time of a ping. */
    public void pingAnswered(int link, long nanos) {
        pings[link].recordNanos(nanos);
    }

    /** Reports the links that have had traffic. */
    void collect(MetricSink sink) {
        for (int link = 0; link < pings.length; link++) {
            if (sent.get(link) > 0 || received.get(link) > 0) {
                var number = Integer.toString(link);
                bytes(sink, number, "sent", sent.get(link));
                bytes(sink, number, "received", received.get(link));
                sink.histogram(
                        "quorate_link_ping_seconds",
                        "Round-trip times of the pings to all peers.",
                        pings[link],
                        "link",
                        number);
            }
        }
    }

    private static void bytes(MetricSink sink, String link, String direction, long total) {
        sink.counter(
                "quorate_link_bytes_total",
                "UDP payload sent or received for all peers, including pings and invalid packets. A multicast"
                        + " counts once for each peer.",
                (double) total,
                "link",
                link,
                "direction",
                direction);
    }
}
