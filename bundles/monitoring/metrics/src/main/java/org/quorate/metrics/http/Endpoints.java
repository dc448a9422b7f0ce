package org.quorate.metrics.http;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.quorate.health.Health;
import org.quorate.metrics.scrape.Scraper;

/** Routes the requests. */
public final class Endpoints implements HttpHandler {
    private static final System.Logger LOG = System.getLogger(Endpoints.class.getName());

    private final Scraper scraper;
    private final Supplier<@Nullable Health> health;

    /** Creates the handler; {@code health} returns null while that service is not registered. */
    public Endpoints(Scraper scraper, Supplier<@Nullable Health> health) {
        this.scraper = scraper;
        this.health = health;
    }

    @Override
    public void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            try {
                route(exchange);
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            } catch (RuntimeException | LinkageError e) {
                LOG.log(Level.ERROR, "metrics: a request failed: " + e, e);
                send(exchange, new Reply(500, "internal error; see the node's log\n"));
            }
        }
    }

    private void route(HttpExchange exchange) throws IOException, InterruptedException {
        var method = exchange.getRequestMethod();
        if (!method.equals("GET") && !method.equals("HEAD")) {
            exchange.getResponseHeaders().set("Allow", "GET, HEAD");
            send(exchange, new Reply(405, "use GET or HEAD\n"));
            return;
        }
        var query = exchange.getRequestURI().getRawQuery();
        switch (exchange.getRequestURI().getPath()) {
            case "/metrics" -> send(exchange, 200, Scraper.CONTENT_TYPE, scraper.scrape());
            case "/livez" -> send(exchange, HealthReport.of(health.get(), Health.LIVE, query));
            case "/readyz" -> send(exchange, HealthReport.of(health.get(), Health.READY, query));
            default -> send(exchange, new Reply(404, "not found; use /metrics, /livez or /readyz\n"));
        }
    }

    private static void send(HttpExchange exchange, Reply reply) throws IOException {
        send(exchange, reply.status(), "text/plain; charset=utf-8", reply.text().getBytes(StandardCharsets.UTF_8));
    }

    private static void send(HttpExchange exchange, int status, String type, byte[] body) throws IOException {
        var headers = exchange.getResponseHeaders();
        headers.set("Content-Type", type);
        headers.set("Cache-Control", "no-store");
        headers.set("X-Content-Type-Options", "nosniff");
        if (exchange.getRequestMethod().equals("HEAD")) {
            exchange.sendResponseHeaders(status, -1);
        } else {
            exchange.sendResponseHeaders(status, body.length);
            exchange.getResponseBody().write(body);
        }
    }
}
