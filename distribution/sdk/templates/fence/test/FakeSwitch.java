package __package__;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Map;
import org.quorate.plugin.kit.TestDevice;

/** A power switch with one outlet, on a loopback port. */
final class FakeSwitch implements TestDevice {
    private static final String TOKEN = "correct-horse";

    private final HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    private volatile boolean on = true;
    private volatile Fault fault;

    FakeSwitch() throws IOException {
        server.createContext("/outlets/3", this::handle);
        server.start();
    }

    private void handle(HttpExchange exchange) throws IOException {
        if (fault == Fault.UNRESPONSIVE) {
            return; // the connection stays open without a response
        }
        try (exchange) {
            if (fault == Fault.UNREACHABLE) {
                exchange.sendResponseHeaders(503, -1);
            } else if (!("Bearer " + TOKEN).equals(exchange.getRequestHeaders().getFirst("Authorization"))) {
                exchange.sendResponseHeaders(401, -1);
            } else {
                if (exchange.getRequestMethod().equals("PUT") && fault != Fault.STUCK) {
                    on = new String(exchange.getRequestBody().readAllBytes(), UTF_8).equals("on");
                }
                exchange.sendResponseHeaders(200, 0);
                exchange.getResponseBody().write((on ? "on" : "off").getBytes(UTF_8));
            }
        }
    }

    @Override
    public Map<String, String> parameters() {
        return Map.of("url", "http://127.0.0.1:" + server.getAddress().getPort(), "password", TOKEN, "plug", "3");
    }

    @Override
    public boolean isOn() {
        return on;
    }

    @Override
    public void setOn(boolean on) {
        this.on = on;
    }

    @Override
    public void inject(Fault fault) {
        this.fault = fault;
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
