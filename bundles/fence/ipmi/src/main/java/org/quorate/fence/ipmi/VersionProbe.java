package org.quorate.fence.ipmi;

import java.time.Duration;
import java.util.HexFormat;
import java.util.Optional;

/** Asks a BMC for its protocol version with Get Channel Authentication Capabilities, which needs no session. */
final class VersionProbe {
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    /**
     * The RMCP header, an IPMI 1.5 session header without authentication, and the request: current channel, with the
     * data of IPMI 2.0, for the privilege level USER.
     */
    private static final byte[] REQUEST =
            HexFormat.of().parseHex("0600ff07" + "00000000000000000009" + "2018c8810038" + "8e02" + "b7");

    private static final int AUTHENTICATION_TYPE = 4;
    private static final int COMMAND = 19;
    private static final int COMPLETION_CODE = 20;
    private static final int AUTHENTICATION_TYPES = 22;
    private static final int HAS_VERSION_2_DATA = 0x80;

    /** IPMI 1.5 reserves the bit that asks for the data of IPMI 2.0, so a BMC may refuse the request. */
    private static final byte INVALID_FIELD = (byte) 0xcc;

    private VersionProbe() {}

    /** Returns whether the BMC reports that it has only IPMI 1.5; false if it does not reply. */
    static boolean lacksVersion2(Line line) throws IpmiException {
        return line.probe(TIMEOUT, REQUEST, VersionProbe::decode).orElse(false);
    }

    private static Optional<Boolean> decode(byte[] reply) {
        if (reply.length <= COMPLETION_CODE || reply[AUTHENTICATION_TYPE] != 0 || reply[COMMAND] != REQUEST[COMMAND]) {
            return Optional.empty();
        }
        if (reply[COMPLETION_CODE] != 0 || reply.length <= AUTHENTICATION_TYPES) {
            return Optional.of(reply[COMPLETION_CODE] == INVALID_FIELD);
        }
        return Optional.of((reply[AUTHENTICATION_TYPES] & HAS_VERSION_2_DATA) == 0);
    }
}
