package org.quorate.rest.request;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/** Orders the addresses at which the API of another node is tried. Each has the form {@code HOST:PORT}. Thread safe. */
final class ForwardingAddresses {
    /** For this time, an address that has failed is tried last, so that not every request waits for it. */
    static final Duration AVOIDED = Duration.ofMinutes(1);

    /** For this time after a probe, an address is assumed to be reachable. */
    static final Duration CONFIRMED = Duration.ofSeconds(1);

    private final Map<String, Long> probedNanos = new ConcurrentHashMap<>();
    private final Map<String, Long> failedNanos = new ConcurrentHashMap<>();
    private final LongSupplier nanos;

    ForwardingAddresses(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /**
     * Returns the management address, followed by the links.
     *
     * @param published the first link, or the only address on which the server listens; the latter is tried first
     */
    List<String> of(String published, String management, List<String> links) {
        long now = nanos.getAsLong();
        failedNanos.values().removeIf(failed -> now - failed >= AVOIDED.toNanos());
        var port = published.substring(published.lastIndexOf(':'));
        var known = Stream.concat(Stream.of(management), links.stream())
                .filter(host -> !host.isEmpty())
                .map(host -> (host.contains(":") ? "[" + host + "]" : host) + port)
                .toList();
        var failed = Map.copyOf(failedNanos);
        return Stream.concat(Stream.of(published).filter(address -> !known.contains(address)), known.stream())
                .distinct()
                .sorted(Comparator.comparing(failed::containsKey))
                .toList();
    }

    /** Returns whether an address accepts connections. A pooled connection would reveal a failed network only by a response timeout. */
    boolean isReachable(String address, Duration timeout) {
        var probed = probedNanos.get(address);
        if (probed != null && nanos.getAsLong() - probed < CONFIRMED.toNanos()) {
            return true;
        }
        int colon = address.lastIndexOf(':');
        var target = new InetSocketAddress(address.substring(0, colon), Integer.parseInt(address.substring(colon + 1)));
        try (var socket = new Socket()) {
            socket.connect(target, (int) timeout.toMillis());
            probedNanos.put(address, nanos.getAsLong());
            return true;
        } catch (IOException _) {
            failed(address);
            return false;
        }
    }

    void failed(String address) {
        failedNanos.put(address, nanos.getAsLong());
    }
}
