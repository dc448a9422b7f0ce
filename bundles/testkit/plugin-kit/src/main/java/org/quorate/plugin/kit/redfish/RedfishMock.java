package org.quorate.plugin.kit.redfish;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;

/** A BMC with a Redfish service on a free HTTPS port of 127.0.0.1. Thread safe. */
public final class RedfishMock implements AutoCloseable {
    /** The address of every mock. */
    public static final String ADDRESS = "127.0.0.1";

    /** The name of the only account. */
    public static final String USER = "fence";

    /** The account's initial password. */
    public static final String PASSWORD = "mock-Secret7";

    static {
        // Otherwise each reply waits 40 ms for a delayed acknowledgement.
        System.getProperties().putIfAbsent("sun.net.httpserver.nodelay", "true");
    }

    /** A received request. */
    public record Request(String method, String path, Map<String, String> headers, String body) {
        /** Returns a header, or an empty string. */
        public String header(String name) {
            return headers.getOrDefault(name, "");
        }
    }

    /** A response to send. */
    public record Response(int status, Map<String, String> headers, String body) {
        /** Leaves the request unanswered until the mock is closed. */
        public static final Response NONE = new Response(0, Map.of(), "");

        /** Closes the connection without a response. */
        public static final Response DISCONNECT = new Response(-1, Map.of(), "");

        /** Returns a response with status 200. */
        public static Response ok(String body) {
            return new Response(200, Map.of(), body);
        }
    }

    private final TestCertificate certificate;
    private final HttpsServer server;
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final MockService service;
    private final List<Request> requests = new CopyOnWriteArrayList<>();
    private volatile Function<Request, Optional<Response>> interceptor = _ -> Optional.empty();

    /** Starts a BMC with one system and a self-signed certificate. */
    public RedfishMock(BmcModel model) throws IOException, GeneralSecurityException {
        this(model, TestCertificate.selfSigned(ADDRESS));
    }

    /** Starts a BMC with one system. */
    public RedfishMock(BmcModel model, TestCertificate certificate) throws IOException, GeneralSecurityException {
        this.certificate = certificate;
        var tls = new HttpsConfigurator(certificate.serverContext());
        server = HttpsServer.create(new InetSocketAddress(InetAddress.ofLiteral(ADDRESS), 0), 0);
        service = new MockService(model);
        service.addSystem(model.systemId);
        server.setHttpsConfigurator(tls);
        server.setExecutor(threads);
        server.createContext("/", this::handle);
        server.start();
    }

    /** Returns the value for {@code ipport}. */
    public int port() {
        return server.getAddress().getPort();
    }

    /** Returns the URL without a path. */
    public String origin() {
        return "https://" + ADDRESS + ":" + port();
    }

    /** Returns the value for {@code ssl_fingerprint}. */
    public String fingerprint() {
        return certificate.fingerprint();
    }

    /** Returns the first system. */
    public MockSystem system() {
        return service.systems.getFirst();
    }

    /** Adds a system, as in an enclosure with several machines. */
    public MockSystem addSystem(String id) {
        return service.addSystem(id);
    }

    /** Changes the account's password. */
    public void setPassword(String password) {
        service.password = password;
    }

    /** Sets the maximum number of sessions. */
    public void setSessionLimit(int limit) {
        service.sessionLimit = limit;
    }

    /** Returns the number of sessions that have not been deleted. */
    public int openSessions() {
        return service.sessions.size();
    }

    /** Invalidates all sessions. */
    public void expireSessions() {
        service.sessions.clear();
    }

    /** Returns all requests so far. */
    public List<Request> requests() {
        return List.copyOf(requests);
    }

    /** Sets a function that sees each request first, and may answer it instead of the service. */
    public void intercept(Function<Request, Optional<Response>> interceptor) {
        this.interceptor = interceptor;
    }

    private void handle(HttpExchange exchange) throws IOException {
        var headers = new TreeMap<String, String>(String.CASE_INSENSITIVE_ORDER);
        exchange.getRequestHeaders().forEach((name, values) -> headers.put(name, values.getFirst()));
        var request = new Request(
                exchange.getRequestMethod(),
                exchange.getRequestURI().getPath(),
                headers,
                new String(exchange.getRequestBody().readAllBytes(), UTF_8));
        requests.add(request);
        var response = interceptor.apply(request).orElseGet(() -> service.answer(request));
        if (response.equals(Response.NONE)) {
            return;
        }
        if (response.equals(Response.DISCONNECT)) {
            throw new IOException("the server closes the connection when a handler fails");
        }
        try (exchange) {
            var body = response.body().getBytes(UTF_8);
            exchange.getResponseHeaders().set("Content-Type", "application/json");
            response.headers().forEach(exchange.getResponseHeaders()::set);
            exchange.sendResponseHeaders(response.status(), body.length == 0 ? -1 : body.length);
            exchange.getResponseBody().write(body);
        }
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
    }
}
