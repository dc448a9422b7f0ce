package org.quorate.tools.bench;

import java.util.List;
import org.quorate.launcher.StartException;
import org.quorate.launcher.Transports;

/**
 * The transport and encryption of both clusters.
 *
 * @param transport {@code totem.transport}
 * @param cipher {@code totem.crypto_cipher}
 * @param hash {@code totem.crypto_hash}; {@code none} disables encryption
 */
record TransportSettings(String transport, String cipher, String hash) {
    /** Disables the cipher or hash. */
    static final String NONE = "none";

    private static final String KNET = "knet";
    private static final List<String> CIPHERS = List.of("aes256", "aes192", "aes128", NONE);
    private static final List<String> HASHES = List.of("sha256", "sha384", "sha512", "sha1", "md5");

    /** The default settings. */
    static final TransportSettings DEFAULT = new TransportSettings(Transports.NAMES.getFirst(), NONE, NONE);

    /**
     * Validates the options.
     *
     * @param command the command name for messages
     * @param crypto {@code none} or {@code CIPHER/HASH}
     * @param peer whether corosync must support the settings
     */
    static TransportSettings of(String command, String transport, String crypto, boolean peer) throws StartException {
        Transports.checked(command, transport);
        if (crypto.equals(NONE)) {
            return new TransportSettings(transport, NONE, NONE);
        }
        String[] argv = crypto.split("/", -1);
        if (argv.length != 2 || !CIPHERS.contains(argv[0]) || !HASHES.contains(argv[1])) {
            throw StartException.usage(command + ": --crypto: found " + crypto
                    + ", must be none or CIPHER/HASH with one of " + String.join(", ", CIPHERS) + " and one of "
                    + String.join(", ", HASHES) + ", as in aes256/sha256");
        }
        if (peer && !transport.equals(KNET)) {
            throw StartException.usage(command + ": --crypto " + crypto + " with a peer needs --transport knet:"
                    + " corosync does not encrypt over " + transport);
        }
        return new TransportSettings(transport, argv[0], argv[1]);
    }

    /** Returns whether corosync supports redundant links with this transport. */
    boolean hasLinks() {
        return transport.equals(KNET);
    }

    /** Returns whether a key is required. */
    boolean encrypted() {
        return !hash.equals(NONE);
    }

    /** Returns a description for the report. */
    String text() {
        return transport + (encrypted() ? ", " + cipher + "/" + hash : ", not encrypted");
    }
}
