package org.quorate.guest.qemu;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.json.JsonException;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import jakarta.json.spi.JsonProvider;
import java.io.IOException;
import java.io.StringReader;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Predicate;

/**
 * A client of the QEMU Machine Protocol. Not thread safe, and has no thread: it reads events while a method waits.
 *
 * <p>A method throws {@link QmpException} if QEMU refuses a command, {@link SocketTimeoutException} if the reply is late, and {@link
 * java.io.EOFException} or another {@link IOException} if QEMU has exited. A command that timed out may still take effect.
 */
public final class Qmp implements AutoCloseable {
    private static final JsonProvider JSON = JsonProvider.provider();
    private static final int MAX_EVENTS = 1024;

    private final LineSocket socket;
    private final Duration timeout;
    private final Deque<JsonObject> events = new ArrayDeque<>();

    /** Starts at random, because QEMU can send a late reply to the next client of the socket. */
    private long lastId = ThreadLocalRandom.current().nextLong(1L << 48);

    private Qmp(LineSocket socket, Duration timeout) {
        this.socket = socket;
        this.timeout = timeout;
    }

    /**
     * Connects and negotiates. QEMU serves one client per socket, so this waits for the previous client to close.
     *
     * @param timeout limits this call, and each command that has no timeout of its own
     */
    public static Qmp connect(Path path, Duration timeout) throws IOException, InterruptedException {
        long deadline = deadline(timeout);
        var qmp = new Qmp(LineSocket.connect(path, deadline), timeout);
        try {
            while (!qmp.read(deadline).containsKey("QMP")) {
                qmp.events.clear();
            }
            qmp.execute("qmp_capabilities", Map.of(), Duration.ofNanos(deadline - System.nanoTime()));
            return qmp;
        } catch (IOException | InterruptedException | RuntimeException e) {
            qmp.close();
            throw e;
        }
    }

    /** Runs a command without arguments and returns its result. */
    public JsonValue execute(String command) throws IOException, InterruptedException {
        return execute(command, Map.of());
    }

    /**
     * Runs a command and returns its result.
     *
     * @param arguments strings, numbers, booleans, JSON values, and maps and lists of those
     */
    public JsonValue execute(String command, Map<String, ?> arguments) throws IOException, InterruptedException {
        return execute(command, arguments, timeout);
    }

    /** Runs a command with its own timeout and returns its result. */
    public JsonValue execute(String command, Map<String, ?> arguments, Duration limit)
            throws IOException, InterruptedException {
        long deadline = deadline(limit);
        var id = JSON.createValue(Long.toString(++lastId));
        var request = JSON.createObjectBuilder()
                .add("execute", command)
                .add("arguments", JSON.createObjectBuilder(new HashMap<String, Object>(arguments)))
                .add("id", id);
        try {
            socket.write((request.build() + "\n").getBytes(UTF_8), deadline);
            var reply = read(deadline);
            while (!id.equals(reply.get("id"))) {
                reply = read(deadline);
            }
            if (reply.get("error") instanceof JsonObject error) {
                throw new QmpException(command, error.getString("desc", ""));
            }
            return reply.getOrDefault("return", JsonValue.NULL);
        } catch (SocketTimeoutException _) {
            throw new SocketTimeoutException(
                    "QEMU did not reply to " + command + " within " + limit.toMillis() + " ms");
        }
    }

    /** Removes and returns the oldest event with this name, such as {@code STOP}; empty after the timeout. */
    public Optional<JsonObject> awaitEvent(String name, Duration limit) throws IOException, InterruptedException {
        return awaitEvent(event -> name.equals(event.getString("event")), limit);
    }

    /**
     * Removes and returns the oldest matching event; empty after the timeout. The latest 1024 other events since the connection are kept.
     *
     * @param wanted receives objects with {@code event}, {@code timestamp} and usually {@code data}
     */
    public Optional<JsonObject> awaitEvent(Predicate<JsonObject> wanted, Duration limit)
            throws IOException, InterruptedException {
        long deadline = deadline(limit);
        while (true) {
            var found = events.stream().filter(wanted).findFirst();
            if (found.isPresent()) {
                events.remove(found.get());
                return found;
            }
            try {
                read(deadline);
            } catch (SocketTimeoutException _) {
                return Optional.empty();
            }
        }
    }

    /** Returns the run state, such as {@code running}, {@code paused}, {@code inmigrate} or {@code postmigrate}. */
    public String status() throws IOException, InterruptedException {
        return execute("query-status").asJsonObject().getString("status");
    }

    private JsonObject read(long deadline) throws IOException, InterruptedException {
        try (var reader = JSON.createReader(new StringReader(socket.readLine(deadline)))) {
            var message = reader.readObject();
            if (message.containsKey("event")) {
                if (events.size() == MAX_EVENTS) {
                    events.removeFirst();
                }
                events.addLast(message);
            }
            return message;
        } catch (JsonException e) {
            throw new IOException("QEMU's monitor sent invalid JSON: " + e.getMessage(), e);
        }
    }

    private static long deadline(Duration limit) {
        return System.nanoTime() + limit.toNanos();
    }

    @Override
    public void close() {
        socket.close();
    }
}
