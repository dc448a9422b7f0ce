package org.quorate.metrics.http;

import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.quorate.threads.Supervised;

/** The JDK's HTTP server, with limits on threads, connections and the duration of a request. */
public final class BoundedServer implements AutoCloseable {
    static final int MAX_THREADS = 8;
    private static final int MAX_CONNECTIONS = 256;

    private final HttpServer server;
    private final Duration requestTimeout;
    private final ScheduledThreadPoolExecutor workers = executor("quorate-metrics-http");
    private final ScheduledThreadPoolExecutor timer = executor("quorate-metrics-timer");

    private BoundedServer(HttpServer server, Duration requestTimeout) {
        this.server = server;
        this.requestTimeout = requestTimeout;
        workers.setCorePoolSize(MAX_THREADS);
    }

    /**
     * Starts a server.
     *
     * @param listen {@code [ADDRESS:]PORT}; without an address, all addresses
     * @param requestTimeout from the first byte of a request to the last byte of its response
     * @throws IOException if the address is invalid or cannot be bound
     */
    public static BoundedServer start(String listen, Duration requestTimeout, HttpHandler handler) throws IOException {
        // The JDK has no other way to set this limit.
        System.getProperties().putIfAbsent("jdk.httpserver.maxConnections", Integer.toString(MAX_CONNECTIONS));
        var server = HttpServer.create();
        try {
            server.bind(parse(listen), 0);
        } catch (IOException e) {
            server.stop(0);
            throw e;
        }
        var bounded = new BoundedServer(server, requestTimeout);
        server.createContext("/", handler);
        server.setExecutor(bounded::execute);
        server.start();
        return bounded;
    }

    private static InetSocketAddress parse(String listen) throws IOException {
        int colon = listen.lastIndexOf(':');
        try {
            int port = Integer.parseInt(listen.substring(colon + 1));
            return colon < 0
                    ? new InetSocketAddress(port)
                    : new InetSocketAddress(InetAddress.ofLiteral(listen.substring(0, colon)), port);
        } catch (IllegalArgumentException e) {
            throw new IOException("expected an IP address and a port from 0 to 65535", e);
        }
    }

    private static ScheduledThreadPoolExecutor executor(String name) {
        var executor =
                Supervised.executor(Thread.ofPlatform().name(name).daemon().factory());
        executor.setKeepAliveTime(1, TimeUnit.MINUTES);
        executor.allowCoreThreadTimeOut(true);
        executor.setRemoveOnCancelPolicy(true);
        return executor;
    }

    /** The exchange reads the request and writes the response on a channel, which an interrupt closes. */
    private void execute(Runnable exchange) {
        long deadline = System.nanoTime() + requestTimeout.toNanos();
        workers.execute(new Deadline(exchange, deadline));
    }

    /** Runs an exchange, and interrupts it when its time has expired. It runs even then, because only it can close its connection. */
    private final class Deadline implements Runnable {
        private final Runnable exchange;
        private final long deadlineNanos;
        private boolean finished;

        Deadline(Runnable exchange, long deadlineNanos) {
            this.exchange = exchange;
            this.deadlineNanos = deadlineNanos;
        }

        @Override
        public void run() {
            var worker = Thread.currentThread();
            var expiry = timer.schedule(() -> expire(worker), deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
            try {
                exchange.run();
            } finally {
                expiry.cancel(false);
                synchronized (this) {
                    finished = true;
                }
            }
        }

        private synchronized void expire(Thread worker) {
            if (!finished) {
                worker.interrupt();
            }
        }
    }

    /** Returns the bound address. */
    public InetSocketAddress address() {
        return server.getAddress();
    }

    @Override
    public void close() {
        server.stop(0);
        workers.shutdownNow();
        timer.shutdownNow();
    }
}
