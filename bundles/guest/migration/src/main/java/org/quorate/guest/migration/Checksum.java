package org.quorate.guest.migration;

import java.io.IOException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/** The SHA-256 of a volume's copy, which follows the data on the channel. */
final class Checksum {
    private final MessageDigest digest;

    Checksum() {
        try {
            digest = MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }

    void add(byte[] bytes, int length) {
        digest.update(bytes, 0, length);
    }

    /** Sends the checksum, and waits until the target has confirmed it. */
    void confirm(Channel channel) throws IOException {
        channel.call(Message.of("verify").with("sha256", hex()), _ -> {});
    }

    /** Receives the source's checksum and compares it. */
    void verify(Channel channel, String volume) throws IOException {
        if (!channel.receive().text("sha256").equals(hex())) {
            throw new IOException(
                    "the copy " + volume + " differs from the original; check the storage and the network");
        }
    }

    private String hex() {
        return HexFormat.of().formatHex(digest.digest());
    }
}
