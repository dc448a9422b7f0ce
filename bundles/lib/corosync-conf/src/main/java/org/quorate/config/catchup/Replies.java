package org.quorate.config.catchup;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.quorate.config.AuthKey;
import org.quorate.config.NameResolver;
import org.quorate.config.NodeEntry;

/**
 * What other nodes have replied to an offer.
 *
 * @param failures the reason for each address that has not replied
 */
public record Replies(List<Offer> offers, Map<String, String> failures) {
    private static final int CONNECT_MILLIS = 1200;
    private static final Duration TIMEOUT = Duration.ofSeconds(4);

    /**
     * Calls all addresses of the nodes at once. Blocks for at most four seconds.
     *
     * @param enough ends the wait for further replies
     */
    public static Replies collect(List<NodeEntry> nodes, AuthKey key, Offer own, Predicate<Offer> enough)
            throws InterruptedException {
        var failures = new TreeMap<String, String>();
        nodes.forEach(node -> node.ringAddresses().values().forEach(host -> failures.put(host, "it does not reply")));
        var finished = new LinkedBlockingQueue<Map.Entry<String, Replies>>();
        var calls = failures.keySet().stream()
                .map(host -> Thread.ofVirtual()
                        .name("quorate-conf-call")
                        .start(() -> finished.add(Map.entry(host, call(host, key, own)))))
                .toList();
        var offers = new ArrayList<Offer>();
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        try {
            for (int left = calls.size(); left > 0 && offers.stream().noneMatch(enough); left--) {
                var next = finished.poll(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
                if (next != null) {
                    offers.addAll(next.getValue().offers());
                    failures.remove(next.getKey());
                    failures.putAll(next.getValue().failures());
                }
            }
        } finally {
            calls.forEach(Thread::interrupt); // closes the socket of a virtual thread
        }
        return new Replies(offers, failures);
    }

    private static Replies call(String host, AuthKey key, Offer own) {
        var failure = "the name does not resolve";
        for (var address : NameResolver.system().resolve(host)) {
            try (var socket = new Socket()) {
                socket.connect(new InetSocketAddress(address, OfferListener.PORT), CONNECT_MILLIS);
                return new Replies(List.of(OfferProtocol.call(socket, key, own)), Map.of());
            } catch (IOException e) {
                failure = String.valueOf(e.getMessage());
            }
        }
        return new Replies(List.of(), Map.of(host, failure));
    }
}
