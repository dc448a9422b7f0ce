package org.quorate.guest.qemu;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.json.spi.JsonProvider;
import java.io.EOFException;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;

/**
 * A connection to the QEMU guest agent. The guest controls the replies, so their size and time are limited. QEMU serves one connection at
 * a time. Not thread safe.
 */
public final class Agent implements AutoCloseable {
    /** The time in which a running agent answers a trivial command. */
    public static final Duration PING_TIMEOUT = Duration.ofSeconds(3);

    /** The time for a command that waits for the guest's disks. */
    public static final Duration DISK_TIMEOUT = Duration.ofSeconds(60);

    private static final JsonProvider JSON = JsonProvider.provider();
    private static final int MAX_REPLY_BYTES = 1 << 20;
    private static final int MAX_ERROR_CHARS = 300;

    private final LineSocket socket;

    private Agent(LineSocket socket) {
        this.socket = socket;
    }

    /** Connects, and skips what earlier clients have left in the channel. Clients of Proxmox VE match the beginning of the messages. */
    public static Agent connect(MachineFiles files, Duration timeout) throws IOException, InterruptedException {
        if (!Files.exists(files.agent())) {
            throw new IOException("No QEMU guest agent configured; set agent to 1, then stop and start the VM");
        }
        long deadline = System.nanoTime() + timeout.toNanos();
        try {
            var agent = new Agent(LineSocket.connect(files.agent(), deadline, MAX_REPLY_BYTES));
            try {
                agent.synchronize(deadline);
                return agent;
            } catch (IOException | InterruptedException | RuntimeException e) {
                agent.close();
                throw e;
            }
        } catch (IOException e) {
            throw new IOException(
                    "QEMU guest agent is not running, or is busy; check qemu-guest-agent in the guest", e);
        }
    }

    private void synchronize(long deadline) throws IOException, InterruptedException {
        long token = ThreadLocalRandom.current().nextLong(1L << 40, 1L << 48);
        socket.write(new byte[] {(byte) 0xff}, deadline); // resets the agent's parser
        send("sync-delimited", Map.of("id", token), deadline);
        while (System.nanoTime() - deadline < 0) {
            try {
                if (socket.readLine(deadline).contains(Long.toString(token))) {
                    return;
                }
            } catch (LineSocket.TooLongException _) {
                // This is the rest of a reply that an earlier client has refused.
            }
        }
        throw new SocketTimeoutException("the channel carries other data");
    }

    /**
     * Runs a command and returns its result. After a failure, the connection must be closed, and the command may still take effect.
     *
     * @param command without the prefix {@code guest-}
     */
    public Object execute(String command, Map<String, ?> arguments, Duration timeout)
            throws IOException, InterruptedException {
        long deadline = System.nanoTime() + timeout.toNanos();
        Map<?, ?> reply;
        try {
            send(command, arguments, deadline);
            reply = AgentReplies.parse(socket.readLine(deadline));
        } catch (SocketTimeoutException _) {
            throw new SocketTimeoutException(
                    "the guest agent did not reply to " + command + " within " + timeout.toSeconds() + " s");
        } catch (LineSocket.TooLongException e) {
            throw new IOException("the guest agent's reply to " + command + " exceeds 1 MiB", e);
        }
        var result = reply.get("return");
        if (result == null) {
            var reason =
                    reply.get("error") instanceof Map<?, ?> error ? String.valueOf(error.get("desc")) : "no result";
            throw new IOException("the guest agent refused " + command + ": "
                    + reason.substring(0, Math.min(reason.length(), MAX_ERROR_CHARS))
                            .replaceAll("\\p{C}", "?"));
        }
        return result;
    }

    /** Runs a command that replies only if it fails, such as {@code shutdown}, and waits this long for a failure. */
    public void trigger(String command, Duration wait) throws IOException, InterruptedException {
        try {
            execute(command, Map.of(), wait);
        } catch (SocketTimeoutException | EOFException _) {
            // The guest is obeying, or has already powered off.
        }
    }

    private void send(String command, Map<String, ?> arguments, long deadline)
            throws IOException, InterruptedException {
        var request = JSON.createObjectBuilder()
                .add("execute", "guest-" + command)
                .add("arguments", JSON.createObjectBuilder(new HashMap<String, Object>(arguments)));
        socket.write((request.build() + "\n").getBytes(UTF_8), deadline);
    }

    @Override
    public void close() {
        socket.close();
    }
}
