package org.quorate.netcheck.probe;

/** Keeps the command line compiling until it uses {@link PacketAuthenticator}. */
public final class Seal {
    private Seal() {}

    /** Calls {@link PacketAuthenticator#ofCode}. */
    public static PacketAuthenticator ofCode(String code) {
        return PacketAuthenticator.ofCode(code);
    }
}
