package org.quorate.fence.ipmi;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.PortUnreachableException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;

/** Questions and answers over a network that loses some of them. */
final class Line implements AutoCloseable {
    private static final long FIRST_WAIT_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final int MAX_BYTES = 1500;
    private static final Duration RETRY_PAUSE = Duration.ofMillis(500);

    private final InetSocketAddress address;
    private final DatagramSocket socket;
    private final long deadline;

    /**
     * Opens it.
     *
     * @param timeout for all requests together
     */
    Line(InetSocketAddress address, Duration timeout) throws IpmiException {
        this.address = address;
        this.deadline = System.nanoTime() + timeout.toNanos();
        try {
            socket = new DatagramSocket();
            socket.connect(address);
        } catch (IOException e) {
            throw failed(e);
        }
    }

    private IpmiException failed(IOException e) {
        return new IpmiException(place() + ": "
                + (e instanceof PortUnreachableException
                        ? "port unreachable; check that IPMI over LAN is enabled"
                        : e.getMessage()));
    }

    private String place() {
        return address.getHostString() + ":" + address.getPort();
    }

    /** Nanoseconds until the timeout expires. */
    long left() {
        return deadline - System.nanoTime();
    }

    /** Waits before a request is repeated. Returns false if too little time is left, or the thread is interrupted. */
    boolean pause() {
        if (left() < 2 * RETRY_PAUSE.toNanos()) {
            return false;
        }
        try {
            Thread.sleep(RETRY_PAUSE);
            return true;
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /**
     * Asks until there is an answer, each time for twice as long.
     *
     * @param question made anew each time, as packets have numbers
     * @param answer what a packet says, if it is the answer
     */
    <T> T ask(Supplier<byte[]> question, Function<byte[], Optional<T>> answer) throws IpmiException {
        return askUntil(deadline, question, answer).orElseThrow(() -> new IpmiException(place() + " does not respond"));
    }

    /** Sends an optional request: waits for at most {@code limit}, and for at most half of the remaining time. */
    <T> Optional<T> probe(Duration limit, byte[] question, Function<byte[], Optional<T>> answer) throws IpmiException {
        return askUntil(System.nanoTime() + Math.min(limit.toNanos(), left() / 2), () -> question, answer);
    }

    private <T> Optional<T> askUntil(long end, Supplier<byte[]> question, Function<byte[], Optional<T>> answer)
            throws IpmiException {
        try {
            for (long wait = FIRST_WAIT_NANOS; end - System.nanoTime() > 0; wait *= 2) {
                var packet = question.get();
                socket.send(new DatagramPacket(packet, packet.length));
                var found = receive(Math.min(end, System.nanoTime() + wait), answer);
                if (found.isPresent()) {
                    return found;
                }
            }
        } catch (IOException e) {
            throw failed(e);
        }
        return Optional.empty();
    }

    private <T> Optional<T> receive(long until, Function<byte[], Optional<T>> answer) throws IOException {
        var buffer = new DatagramPacket(new byte[MAX_BYTES], MAX_BYTES);
        for (long rest = until - System.nanoTime(); rest > 0; rest = until - System.nanoTime()) {
            socket.setSoTimeout((int) TimeUnit.NANOSECONDS.toMillis(rest) + 1);
            try {
                socket.receive(buffer);
            } catch (SocketTimeoutException e) {
                return Optional.empty();
            }
            var found = answer.apply(Arrays.copyOf(buffer.getData(), buffer.getLength()));
            if (found.isPresent()) {
                return found;
            }
        }
        return Optional.empty();
    }

    @Override
    public void close() {
        socket.close();
    }
}
