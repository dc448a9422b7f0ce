package org.quorate.guest.operations;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.channels.ByteChannel;
import java.nio.channels.Channels;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.random.RandomGenerator;
import javax.crypto.Cipher;
import javax.crypto.spec.SecretKeySpec;

/** The start of an RFB connection (RFC 6143, section 7.1). The proxy checks the password, because the VM's socket has none. */
final class RfbHandshake {
    /** VNC authentication uses no further characters. */
    static final int PASSWORD_CHARS = 8;

    private static final String VERSION = "RFB 003.008\n";
    private static final int NO_AUTHENTICATION = 1;
    private static final int VNC_AUTHENTICATION = 2;
    private static final int CHALLENGE_BYTES = 16;
    private static final int SHARED = 1;

    private final DataInputStream in;
    private final DataOutputStream out;

    RfbHandshake(ByteChannel peer) {
        in = new DataInputStream(Channels.newInputStream(peer));
        out = new DataOutputStream(Channels.newOutputStream(peer));
    }

    /** Authenticates a client, and consumes its ClientInit. Unknown versions count as 3.3. */
    void admitClient(String password, RandomGenerator random) throws IOException {
        out.write(VERSION.getBytes(US_ASCII));
        var version = readVersion();
        if (version.equals(VERSION) || version.equals("RFB 003.007\n")) {
            out.write(new byte[] {1, VNC_AUTHENTICATION});
            if (in.readByte() != VNC_AUTHENTICATION) {
                throw refuse(version, "the client must use VNC authentication");
            }
        } else {
            out.writeInt(VNC_AUTHENTICATION);
        }
        var challenge = new byte[CHALLENGE_BYTES];
        random.nextBytes(challenge);
        out.write(challenge);
        var response = new byte[CHALLENGE_BYTES];
        in.readFully(response);
        if (!MessageDigest.isEqual(response, encrypt(challenge, password))) {
            throw refuse(version, "wrong VNC password; use the password or ticket from vncproxy");
        }
        out.writeInt(0);
        in.readByte();
    }

    /** Joins a server up to its ServerInit. The connection is always shared, so that one user cannot disconnect the others. */
    void joinServer() throws IOException {
        readVersion();
        out.write(VERSION.getBytes(US_ASCII));
        in.skipNBytes(in.readUnsignedByte());
        out.write(NO_AUTHENTICATION);
        if (in.readInt() != 0) {
            throw new IOException("the VM's VNC server asks for a password; remove that option from args");
        }
        out.write(SHARED);
    }

    private String readVersion() throws IOException {
        var bytes = new byte[VERSION.length()];
        in.readFully(bytes);
        var version = new String(bytes, US_ASCII);
        if (!version.startsWith("RFB 003.")) {
            throw new IOException("the peer does not use version 3 of the RFB protocol");
        }
        return version;
    }

    private IOException refuse(String version, String reason) throws IOException {
        out.writeInt(1);
        if (version.equals(VERSION)) {
            out.writeInt(reason.length());
            out.write(reason.getBytes(US_ASCII));
        }
        return new IOException(reason);
    }

    /** The protocol prescribes DES, with the bits of each key byte reversed. TLS and the ticket protect the session. */
    private static byte[] encrypt(byte[] challenge, String password) {
        var key = password.getBytes(US_ASCII);
        for (int i = 0; i < key.length; i++) {
            key[i] = (byte) (Integer.reverse(key[i]) >>> (Integer.SIZE - Byte.SIZE));
        }
        try {
            var cipher = Cipher.getInstance("DES/ECB/NoPadding");
            cipher.init(Cipher.ENCRYPT_MODE, new SecretKeySpec(key, "DES"));
            return cipher.doFinal(challenge);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this Java runtime does not support DES", e);
        }
    }
}
