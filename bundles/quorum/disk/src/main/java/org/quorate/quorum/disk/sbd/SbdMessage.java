package org.quorate.quorum.disk.sbd;

import java.nio.ByteBuffer;
import java.util.Locale;

/**
 * The content of a mailbox sector.
 *
 * <pre>
 * 0  command    1  sender, 64 bytes    128  id, 64 bits
 * </pre>
 *
 * @param id distinguishes the poison pills of the built-in agent; the program {@code sbd} ignores it, and writes 0
 */
@SuppressWarnings("EnumOrdinal")
public record SbdMessage(Command command, String sender, long id) {
    public static final SbdMessage NONE = new SbdMessage(Command.CLEAR, "", 0);

    private static final int ID_AT = 128;

    /** The commands, in the order of their codes. */
    public enum Command {
        CLEAR,
        TEST,
        RESET,
        OFF,
        EXIT,
        CRASHDUMP,
        /** Any other code. */
        UNKNOWN;

        /** Returns the name that the program {@code sbd} uses. */
        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** Returns whether the message orders the machine to stop. */
    public boolean isPill() {
        return command == Command.RESET || command == Command.OFF || command == Command.CRASHDUMP;
    }

    /** Returns a text such as {@code 'reset' from n1}. */
    public String describe() {
        return "'" + command.label() + "' from " + sender;
    }

    static SbdMessage decode(ByteBuffer sector) {
        int code = Math.min(Byte.toUnsignedInt(sector.get(0)), Command.UNKNOWN.ordinal());
        return new SbdMessage(Command.values()[code], TextField.read(sector, 1), sector.getLong(ID_AT));
    }

    byte[] encode(int sectorBytes) {
        var sector = ByteBuffer.allocate(sectorBytes)
                .put(0, (byte) command.ordinal())
                .putLong(ID_AT, id);
        TextField.write(sector, 1, sender);
        return sector.array();
    }
}
