package org.quorate.fence.ipmi;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import javax.crypto.Cipher;
import javax.crypto.Mac;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * A BMC on loopback that has only cipher suite 17, which {@code ipmi_sim} lacks, or only IPMI 1.5. It serves one session
 * at a time and shares no code with the agent.
 */
final class FakeBmc implements AutoCloseable {
    enum Model {
        SUITE_17,
        /** Ignores Get Channel Authentication Capabilities. */
        SUITE_17_WITHOUT_CAPABILITIES,
        IPMI_15,
        /** Refuses the request for the capabilities of IPMI 2.0. */
        IPMI_15_STRICT
    }

    private static final byte[] RMCP = bytes(6, 0, 0xff, 7);
    private static final byte[] PASSWORD = "secret".getBytes(US_ASCII);
    private static final byte[] OWN_ID = bytes(1, 2, 3, 4);
    private static final byte[] OWN_RANDOM = filled(16, 0x33);
    private static final byte[] GUID = filled(16, 0x44);
    private static final int TAG_BYTES = 16;

    private final DatagramSocket socket = new DatagramSocket(0, InetAddress.getLoopbackAddress());
    private final Model model;
    private final Thread server;

    volatile boolean poweredOn = true;
    volatile int privilege;
    volatile boolean silent;
    volatile boolean stuck;

    /** The next requests for a session, and to switch the power, that are refused. */
    final AtomicInteger busySessions = new AtomicInteger();

    final AtomicInteger busyControls = new AtomicInteger();

    private byte[] consoleId = {};
    private byte[] consoleRandom = {};
    private byte[] roleAndUser = {};
    private byte[] k1 = {};
    private byte[] k2 = {};
    private int sequence;

    FakeBmc(Model model) throws IOException {
        this.model = model;
        server = Thread.ofPlatform().start(this::serve);
    }

    Map<String, String> parameters() {
        return Map.of(
                "ip",
                socket.getLocalAddress().getHostAddress(),
                "ipport",
                Integer.toString(socket.getLocalPort()),
                "username",
                "admin",
                "password",
                "secret");
    }

    private void serve() {
        try {
            while (true) {
                var request = new DatagramPacket(new byte[1500], 1500);
                socket.receive(request);
                var reply = silent ? bytes() : reply(Arrays.copyOf(request.getData(), request.getLength()));
                if (reply.length > 0) {
                    socket.send(new DatagramPacket(reply, reply.length, request.getSocketAddress()));
                }
            }
        } catch (IOException | GeneralSecurityException e) {
            if (!socket.isClosed()) {
                throw new AssertionError(e);
            }
        }
    }

    /** Returns no bytes for a packet that the BMC drops. */
    private byte[] reply(byte[] packet) throws GeneralSecurityException {
        if (packet[4] == 0 && model != Model.SUITE_17_WITHOUT_CAPABILITIES) {
            var response = execute(part(packet, 14, packet[13]));
            return join(RMCP, new byte[9], bytes(response.length), response);
        }
        if (packet[4] != 6 || model == Model.IPMI_15 || model == Model.IPMI_15_STRICT) {
            return bytes();
        }
        var payload = part(packet, 16, packet[14]);
        return switch (packet[5] & 0x3f) {
            case 0x10 -> openSession(payload);
            case 0x12 -> rakp2(payload);
            case 0x14 -> rakp4(payload);
            default -> inSession(packet, payload);
        };
    }

    private byte[] openSession(byte[] request) {
        consoleId = part(request, 4, 4);
        if (busySessions.getAndDecrement() > 0) {
            return plain(0x11, bytes(request[0], 1, 0, 0), consoleId);
        }
        boolean suite17 = request[12] == 3 && request[20] == 4 && request[28] == 1;
        return suite17
                ? plain(0x11, bytes(request[0], 0, 4, 0), consoleId, OWN_ID, part(request, 8, 24))
                : plain(0x11, bytes(request[0], 0x11, 0, 0), consoleId);
    }

    private byte[] rakp2(byte[] request) throws GeneralSecurityException {
        consoleRandom = part(request, 8, 16);
        roleAndUser = join(bytes(request[24]), part(request, 27, 1 + request[27]));
        var proof = hmac(PASSWORD, consoleId, OWN_ID, consoleRandom, OWN_RANDOM, GUID, roleAndUser);
        return plain(0x13, bytes(request[0], 0, 0, 0), consoleId, OWN_RANDOM, GUID, proof);
    }

    private byte[] rakp4(byte[] request) throws GeneralSecurityException {
        if (!Arrays.equals(part(request, 8, 32), hmac(PASSWORD, OWN_RANDOM, consoleId, roleAndUser))) {
            return plain(0x15, bytes(request[0], 0x0f, 0, 0), consoleId);
        }
        var sik = hmac(PASSWORD, consoleRandom, OWN_RANDOM, roleAndUser);
        k1 = hmac(sik, filled(20, 1));
        k2 = part(hmac(sik, filled(20, 2)), 0, 16);
        var proof = part(hmac(sik, consoleRandom, OWN_ID, GUID), 0, TAG_BYTES);
        return plain(0x15, bytes(request[0], 0, 0, 0), consoleId, proof);
    }

    private byte[] inSession(byte[] packet, byte[] payload) throws GeneralSecurityException {
        int tagOffset = packet.length - TAG_BYTES;
        if (!Arrays.equals(tag(part(packet, 4, tagOffset - 4)), part(packet, tagOffset, TAG_BYTES))) {
            return bytes();
        }
        var vector = part(payload, 0, 16);
        var response = execute(aes(Cipher.DECRYPT_MODE, vector, part(payload, 16, payload.length - 16)));
        var block = Arrays.copyOf(response, (response.length / 16 + 1) * 16);
        for (int i = response.length; i < block.length - 1; i++) {
            block[i] = (byte) (i - response.length + 1);
        }
        block[block.length - 1] = (byte) (block.length - response.length - 1);
        var signed = join(
                bytes(6, 0xc0),
                consoleId,
                bytes(++sequence, 0, 0, 0, 16 + block.length, 0),
                vector,
                aes(Cipher.ENCRYPT_MODE, vector, block),
                bytes(0xff, 0xff, 2, 7));
        return join(RMCP, signed, tag(signed));
    }

    private byte[] execute(byte[] request) {
        int function = request[1] >> 2;
        var result = switch (function << 8 | request[5]) {
            case 0x001 -> bytes(0, poweredOn ? 1 : 0, 0, 0);
            case 0x002 -> {
                if (busyControls.getAndDecrement() > 0) {
                    yield bytes(0xc0);
                }
                poweredOn = stuck ? poweredOn : request[6] != 0;
                yield bytes(0);
            }
            case 0x638 ->
                switch (model) {
                    case IPMI_15 -> bytes(0, 1, 0x04, 4, 0, 0, 0, 0, 0);
                    case IPMI_15_STRICT -> bytes(0xcc);
                    default -> bytes(0, 1, 0x80, 4, 2, 0, 0, 0, 0);
                };
            case 0x63b -> {
                privilege = request[6];
                yield bytes(0, request[6]);
            }
            case 0x63c -> bytes(0);
            default -> bytes(0xc1);
        };
        return join(
                withChecksum(bytes(request[3], (function + 1) << 2)),
                withChecksum(join(bytes(request[0], request[4], request[5]), result)));
    }

    private static byte[] withChecksum(byte[] data) {
        int sum = 0;
        for (byte value : data) {
            sum += value;
        }
        return join(data, bytes(-sum));
    }

    private static byte[] plain(int type, byte[]... parts) {
        var payload = join(parts);
        return join(RMCP, bytes(6, type), new byte[8], bytes(payload.length, 0), payload);
    }

    private byte[] tag(byte[] signed) throws GeneralSecurityException {
        return part(hmac(k1, signed), 0, TAG_BYTES);
    }

    private static byte[] hmac(byte[] key, byte[]... parts) throws GeneralSecurityException {
        var mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(key, "HmacSHA256"));
        return mac.doFinal(join(parts));
    }

    private byte[] aes(int mode, byte[] vector, byte[] data) throws GeneralSecurityException {
        var cipher = Cipher.getInstance("AES/CBC/NoPadding");
        cipher.init(mode, new SecretKeySpec(k2, "AES"), new IvParameterSpec(vector));
        return cipher.doFinal(data);
    }

    private static byte[] part(byte[] data, int offset, int length) {
        return Arrays.copyOfRange(data, offset, offset + length);
    }

    private static byte[] join(byte[]... parts) {
        var out = new ByteArrayOutputStream();
        Arrays.stream(parts).forEach(out::writeBytes);
        return out.toByteArray();
    }

    private static byte[] filled(int length, int value) {
        var data = new byte[length];
        Arrays.fill(data, (byte) value);
        return data;
    }

    private static byte[] bytes(int... values) {
        var data = new byte[values.length];
        for (int i = 0; i < values.length; i++) {
            data[i] = (byte) values[i];
        }
        return data;
    }

    @Override
    public void close() {
        socket.close();
        try {
            server.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
