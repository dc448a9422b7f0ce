package org.quorate.guest.migration;

import java.io.IOException;
import java.security.MessageDigest;
import java.util.HexFormat;
import org.quorate.support.Sha256;

/** The SHA-256 of a volume's copy, which follows the data on the channel. */
final class Checksum {
    private final MessageDigest digest = Sha256.create();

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
