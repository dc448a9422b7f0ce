package org.quorate.fence.ipmi;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;

/** A session with a service processor (section 13.15 and on): both show that they know the password, and neither says it. */
final class Session implements AutoCloseable {
    private static final int OPEN = 0x10;
    private static final int RAKP_1 = 0x12;
    private static final int RAKP_3 = 0x14;
    private static final int MESSAGE = 0;

    private static final int APPLICATION = 6;
    private static final int SET_PRIVILEGE = 0x3b;
    private static final int CLOSE = 0x3c;

    private static final int RANDOM_BYTES = 16;
    private static final int NO_RESOURCES = 0x01;
    private static final int UNKNOWN_NAME = 0x0d;
    private static final int SERVICE_PROCESSOR = 0x20;
    private static final int CONSOLE = 0x81;
    private static final int LAST_NUMBER = 63;

    /** Completion codes: busy, timeout, initializing, and not possible in the present state. */
    private static final Set<Integer> BUSY = Set.of(0xc0, 0xc3, 0xd2, 0xd5);

    private final Line line;
    private final Packets packets = new Packets();
    private final SecureRandom random = new SecureRandom();
    private final int self = random.nextInt(1, Integer.MAX_VALUE);
    private int other;
    private int number;

    /** Opens one. */
    Session(Line line, Suite suite, Account account) throws IpmiException {
        this.line = line;
        other = open(suite);
        agree(suite, account);
        command(APPLICATION, SET_PRIVILEGE, account.privilege());
    }

    private int open(Suite suite) throws IpmiException {
        var request = buffer(32).putInt(0).putInt(self);
        algorithm(request, 0, suite.authentication);
        algorithm(request, 1, suite.integrity);
        algorithm(request, 2, 1);
        var answer = ask(OPEN, request.array(), 12, "the cipher suite");
        return buffer(answer).getInt(8);
    }

    private static void algorithm(ByteBuffer out, int kind, int algorithm) {
        out.put((byte) kind).putShort((short) 0).put((byte) 8);
        out.put((byte) algorithm).put(new byte[3]);
    }

    private void agree(Suite suite, Account account) throws IpmiException {
        var ownRandom = new byte[RANDOM_BYTES];
        random.nextBytes(ownRandom);
        var role = account.role();
        var ids = buffer(8).putInt(self).putInt(other).array();
        var hello = buffer(26 + role.length).putInt(0).putInt(other).put(ownRandom);
        hello.put(role[0]).putShort((short) 0).put(role, 1, role.length - 1);
        var answer = ask(RAKP_1, Arrays.copyOf(hello.array(), hello.position()), 40 + suite.sumBytes, "the user");
        var theirRandom = Arrays.copyOfRange(answer, 8, 24);
        var machine = Arrays.copyOfRange(answer, 24, 40);
        var proof = suite.sum(account.key(), ids, ownRandom, theirRandom, machine, role);
        if (!MessageDigest.isEqual(proof, Arrays.copyOfRange(answer, 40, 40 + suite.sumBytes))) {
            throw new IpmiException("the password is wrong");
        }
        var sessionKey = suite.sum(account.key(), ownRandom, theirRandom, role);
        var ownProof = suite.sum(account.key(), theirRandom, Arrays.copyOf(ids, 4), role);
        var last = buffer(8 + ownProof.length).putInt(0).putInt(other).put(ownProof);
        var confirmed = ask(RAKP_3, last.array(), 8 + suite.tagBytes, "the password");
        var expected = suite.sum(sessionKey, ownRandom, Arrays.copyOfRange(ids, 4, 8), machine);
        if (!Arrays.equals(expected, 0, suite.tagBytes, confirmed, 8, 8 + suite.tagBytes)) {
            throw new IpmiException("the BMC failed to authenticate itself");
        }
        packets.secure(other, suite, sessionKey);
    }

    /** One step of the agreement; its answer has the next type. */
    private byte[] ask(int type, byte[] content, int leastBytes, String what) throws IpmiException {
        byte[] answer;
        int status;
        do {
            answer = line.ask(() -> packets.encode(type, content), packet -> packets.decode(type + 1, packet));
            status = answer.length < 2 ? 0 : Byte.toUnsignedInt(answer[1]);
        } while (type == OPEN && status == NO_RESOURCES && line.pause());
        if (status == UNKNOWN_NAME) {
            throw new IpmiException("unknown user, or the user lacks the requested privilege level");
        }
        if (status != 0 || answer.length < leastBytes) {
            var message = "the BMC rejected " + what + " (status " + status + ")";
            throw type == OPEN ? new UnknownSuiteException(message) : new IpmiException(message);
        }
        return answer;
    }

    /** Sends a command (section 13.8), and returns the data after its completion code. Repeats it while the BMC is busy. */
    byte[] command(int function, int command, int... data) throws IpmiException {
        var answer = exchange(function, command, data);
        while (BUSY.contains(Byte.toUnsignedInt(answer[6])) && line.pause()) {
            answer = exchange(function, command, data);
        }
        if (answer[6] != 0) {
            throw new IpmiException(
                    "the BMC rejected command %02x/%02x with code %02x".formatted(function, command, answer[6]));
        }
        return Arrays.copyOfRange(answer, 7, answer.length - 1);
    }

    private byte[] exchange(int function, int command, int... data) throws IpmiException {
        number = number % LAST_NUMBER + 1;
        int asked = number;
        var request = new byte[7 + data.length];
        request[0] = SERVICE_PROCESSOR;
        request[1] = (byte) (function << 2);
        request[2] = checksum(request, 0, 2);
        request[3] = (byte) CONSOLE;
        request[4] = (byte) (asked << 2);
        request[5] = (byte) command;
        for (int i = 0; i < data.length; i++) {
            request[6 + i] = (byte) data[i];
        }
        request[request.length - 1] = checksum(request, 3, request.length - 1);
        return line.ask(
                () -> packets.encode(MESSAGE, request),
                packet -> packets.decode(MESSAGE, packet).flatMap(content -> answer(content, asked, command)));
    }

    private static Optional<byte[]> answer(byte[] content, int asked, int command) {
        return content.length >= 8 && Byte.toUnsignedInt(content[4]) >> 2 == asked && content[5] == (byte) command
                ? Optional.of(content)
                : Optional.empty();
    }

    private static byte checksum(byte[] bytes, int from, int to) {
        int sum = 0;
        for (int i = from; i < to; i++) {
            sum += bytes[i];
        }
        return (byte) -sum;
    }

    private static ByteBuffer buffer(int bytes) {
        return buffer(new byte[bytes]);
    }

    private static ByteBuffer buffer(byte[] bytes) {
        return ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
    }

    /** A service processor has few sessions. One that does not hear this forgets the session after a minute. */
    @Override
    public void close() {
        try {
            exchange(APPLICATION, CLOSE, other, other >> 8, other >> 16, other >> 24);
        } catch (IpmiException e) {
            // it is over anyway
        }
    }
}
