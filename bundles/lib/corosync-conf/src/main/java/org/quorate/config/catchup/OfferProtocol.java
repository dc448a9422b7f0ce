package org.quorate.config.catchup;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Arrays;
import javax.crypto.Cipher;
import javax.crypto.Mac;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.quorate.config.AuthKey;

/**
 * Exchanges the offers of two holders of the cluster key over a connection.
 *
 * <pre>
 * both:     "quorate conf 1\n", 32 random bytes
 * caller:   length u32, encrypted offer
 * listener: length u32, encrypted offer; only if that of the caller was authentic
 * offer:    name (length u16, UTF-8), quorate u8, version u64, text (UTF-8)
 * </pre>
 *
 * <p>Numbers are big endian. Each direction has its own AES-256-GCM key: the HMAC-SHA256, under the cluster key, of the sender's role and
 * both greetings. An offer can therefore be neither replayed nor reflected, and each key encrypts one message.
 */
final class OfferProtocol {
    private static final byte[] MAGIC = "quorate conf 1\n".getBytes(US_ASCII);
    private static final int NONCE_BYTES = 32;
    private static final int MAX_BYTES = 256 << 10;
    private static final SecureRandom RANDOM = new SecureRandom();

    private final Socket socket;
    private final DataInputStream in;
    private final SecretKeySpec sending;
    private final SecretKeySpec receiving;

    private OfferProtocol(Socket socket, AuthKey key, boolean calls) throws IOException, GeneralSecurityException {
        this.socket = socket;
        in = new DataInputStream(socket.getInputStream());
        var own = new byte[MAGIC.length + NONCE_BYTES];
        RANDOM.nextBytes(own);
        System.arraycopy(MAGIC, 0, own, 0, MAGIC.length);
        socket.getOutputStream().write(own);
        var other = in.readNBytes(own.length);
        if (other.length < own.length || !Arrays.equals(other, 0, MAGIC.length, MAGIC, 0, MAGIC.length)) {
            throw new IOException("it is busy, or another program uses the port");
        }
        var caller = derive(key, "caller", calls ? own : other, calls ? other : own);
        var listener = derive(key, "listener", calls ? own : other, calls ? other : own);
        sending = calls ? caller : listener;
        receiving = calls ? listener : caller;
    }

    /** Sends an offer, and returns that of the listener. Blocks until the socket is closed if the listener is silent. */
    static Offer call(Socket socket, AuthKey key, Offer own) throws IOException {
        try {
            var protocol = new OfferProtocol(socket, key, true);
            protocol.send(own);
            return protocol.receive();
        } catch (EOFException | GeneralSecurityException e) {
            throw new IOException("it has another cluster key, or is overloaded", e);
        }
    }

    /** Returns the offer of the caller, and answers it. Blocks until the socket is closed if the caller is silent. */
    static Offer answer(Socket socket, AuthKey key, Offer own) throws IOException {
        try {
            var protocol = new OfferProtocol(socket, key, false);
            var received = protocol.receive();
            protocol.send(own);
            return received;
        } catch (GeneralSecurityException e) {
            throw new IOException("it has another cluster key", e);
        }
    }

    private static SecretKeySpec derive(AuthKey key, String role, byte[] caller, byte[] listener)
            throws GeneralSecurityException {
        var secret = key.bytes();
        var mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(secret, "HmacSHA256"));
        Arrays.fill(secret, (byte) 0);
        mac.update(role.getBytes(US_ASCII));
        mac.update(caller);
        return new SecretKeySpec(mac.doFinal(listener), "AES");
    }

    private static byte[] crypt(int mode, SecretKeySpec key, byte[] input) throws GeneralSecurityException {
        var cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(mode, key, new GCMParameterSpec(128, new byte[12]));
        return cipher.doFinal(input);
    }

    private void send(Offer offer) throws IOException, GeneralSecurityException {
        var plain = new ByteArrayOutputStream();
        var fields = new DataOutputStream(plain);
        fields.writeUTF(offer.node());
        fields.writeBoolean(offer.quorate());
        fields.writeLong(offer.version());
        fields.write(offer.text().getBytes(UTF_8));
        var sealed = crypt(Cipher.ENCRYPT_MODE, sending, plain.toByteArray());
        socket.getOutputStream()
                .write(ByteBuffer.allocate(Integer.BYTES + sealed.length)
                        .putInt(sealed.length)
                        .put(sealed)
                        .array());
    }

    private Offer receive() throws IOException, GeneralSecurityException {
        int length = in.readInt();
        if (length < 0 || length > MAX_BYTES) {
            throw new IOException("it sent an invalid length");
        }
        var plain = crypt(Cipher.DECRYPT_MODE, receiving, in.readNBytes(length));
        var fields = new DataInputStream(new ByteArrayInputStream(plain));
        return new Offer(
                fields.readUTF(), fields.readBoolean(), fields.readLong(), new String(fields.readAllBytes(), UTF_8));
    }
}
