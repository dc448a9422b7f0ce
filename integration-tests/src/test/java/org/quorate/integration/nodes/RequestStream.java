package org.quorate.integration.nodes;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.SocketTimeoutException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLSocket;

/**
 * Requests paths of the API continuously, each on a new connection. A connection must be refused before the request is sent, or be answered
 * in JSON with status 200, or with status 503 and {@code Retry-After}. Everything else is a violation.
 */
final class RequestStream implements AutoCloseable {
    private static final int PAUSE_MILLIS = 15;

    private final ApiClient api;
    private final List<Thread> threads;
    private final Semaphore closed = new Semaphore(0);
    private final Map<String, Integer> violations = new ConcurrentSkipListMap<>();
    private final Map<String, Integer> outcomes = new ConcurrentHashMap<>();

    /** What the test is doing, for the description of a violation. */
    volatile String step = "";

    RequestStream(ApiClient api, List<String> paths) {
        this.api = api;
        threads = paths.stream()
                .map(path -> Thread.ofPlatform().start(() -> repeat(path)))
                .toList();
    }

    private void repeat(String path) {
        try {
            while (!closed.tryAcquire(PAUSE_MILLIS, TimeUnit.MILLISECONDS)) {
                var during = step;
                var outcome = request(path);
                if (List.of("refused", "200", "503").contains(outcome)) {
                    outcomes.merge(outcome, 1, Integer::sum);
                } else {
                    violations.merge(during + ": " + path + ": " + outcome, 1, Integer::sum);
                }
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private String request(String path) {
        boolean sent = false;
        try (var socket = api.connect()) {
            socket.startHandshake();
            sent = true;
            return judge(exchange(socket, path));
        } catch (SocketTimeoutException _) {
            return "accepted, but never answered";
        } catch (IOException e) {
            return sent ? "broken off: " + e : "refused";
        }
    }

    private String exchange(SSLSocket socket, String path) throws IOException {
        var request = "GET /api2/json/" + path + " HTTP/1.1\r\nHost: 127.0.0.1\r\nConnection: close\r\nCookie: "
                + api.headers[1] + "\r\n\r\n";
        socket.getOutputStream().write(request.getBytes(UTF_8));
        return new String(socket.getInputStream().readAllBytes(), UTF_8);
    }

    private static String judge(String reply) {
        boolean json = reply.contains("Content-Type: application/json") && reply.contains("{\"data\":");
        if (json && reply.startsWith("HTTP/1.1 200")) {
            return "200";
        }
        if (json
                && reply.startsWith("HTTP/1.1 503")
                && reply.contains("Retry-After: ")
                && reply.contains("\"message\":")) {
            return "503";
        }
        var text = reply.replaceAll("Date: .*", "").replaceAll("\\s+", " ");
        return "[" + text.substring(0, Math.min(text.length(), 330)) + "]";
    }

    /** Returns how often each violation occurred. */
    Map<String, Integer> violations() {
        return violations;
    }

    /** Returns how many connections were {@code refused}, and how many got status {@code 200} and {@code 503}. */
    Map<String, Integer> outcomes() {
        return outcomes;
    }

    /** Waits for the requests that are under way. */
    @Override
    public void close() {
        closed.release(threads.size());
        for (var thread : threads) {
            try {
                thread.join();
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
