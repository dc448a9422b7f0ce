package org.quorate.quorum.disk.sbd;

import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * A slot sector and the mailbox sector that follows it. The slot sector starts with a byte that is not zero if the slot
 * is in use, and the node's name in 64 bytes.
 *
 * @param reader empty if the slot was allocated by the program {@code sbd}, or its node has not started reading yet
 */
public record SbdSlot(int index, boolean used, String node, Optional<ReaderRecord> reader, SbdMessage message) {
    /** Compares without regard to case, as {@code sbd} does. */
    public boolean belongsTo(String name) {
        return used && node.equalsIgnoreCase(name);
    }

    /** Returns this slot with another name. */
    public SbdSlot withNode(String name) {
        return new SbdSlot(index, used, name, reader, message);
    }

    /** Returns the reader's record if it is armed. */
    public Optional<ReaderRecord> armed() {
        return reader.filter(ReaderRecord::armed);
    }

    static SbdSlot decode(int index, ByteBuffer slot, ByteBuffer mailbox) {
        return new SbdSlot(
                index,
                slot.get(0) != 0,
                TextField.read(slot, 1),
                ReaderRecord.decode(slot),
                SbdMessage.decode(mailbox));
    }

    static ByteBuffer encode(String node, int sectorBytes) {
        var sector = ByteBuffer.allocate(sectorBytes).put(0, (byte) 1);
        TextField.write(sector, 1, node);
        return sector;
    }
}
