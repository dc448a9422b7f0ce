package org.quorate.totem.pack;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.function.Consumer;
import org.quorate.totem.frame.Multicast;

/** Packs messages into packets that are filled as far as possible. */
public final class Packer {
    static final int HEADER_BYTES = 8;

    // Places in a packet.
    static final int FRAGMENTED = Multicast.HEADER_BYTES + 4;
    static final int LENGTHS = Multicast.HEADER_BYTES + HEADER_BYTES;
    private static final int CONTINUATION = Multicast.HEADER_BYTES + 5;
    private static final int COUNT = Multicast.HEADER_BYTES + 6;

    /** A shorter piece is not worth its length field. */
    private static final int LEAST_FRAGMENT_BYTES = 32;

    private static final int LAST_FRAGMENT_NUMBER = 255;

    private final Consumer<byte[]> packets;
    private byte[] blocks;
    private short[] lengths;
    private int used;
    private int count;
    private int continuation;

    /**
     * A packer for one stream of packets.
     *
     * @param areaBytes room for blocks and their lengths in a packet
     * @param packets takes each full packet: room for the header of a {@link Multicast}, then the payload
     */
    public Packer(int areaBytes, Consumer<byte[]> packets) {
        this.blocks = new byte[areaBytes];
        this.lengths = new short[areaBytes];
        this.packets = packets;
    }

    /** Hands out what is left, and gives the following packets another size. */
    public void resize(int areaBytes) {
        flush();
        blocks = new byte[areaBytes];
        lengths = new short[areaBytes];
    }

    /** Adds a message; its tail may stay here until {@link #flush()}. */
    public void add(byte[] message) {
        int offset = 0;
        int fragment = 0;
        while (message.length - offset > room()) {
            if (count > 0 && room() < LEAST_FRAGMENT_BYTES) {
                close(0);
                continue;
            }
            int length = room();
            append(message, offset, length);
            offset += length;
            fragment = fragment == LAST_FRAGMENT_NUMBER ? 1 : fragment + 1;
            close(fragment);
        }
        append(message, offset, message.length - offset);
    }

    /** Whether nothing is left here. */
    public boolean isEmpty() {
        return count == 0;
    }

    /** Hands out what is left, as a packet of its own. */
    public void flush() {
        if (count > 0) {
            close(0);
        }
    }

    /** Whether the last message in a packet ends there. */
    public static boolean endsWhole(byte[] packet) {
        return packet[FRAGMENTED] == 0;
    }

    /** The room that blocks and their lengths take in a packet. */
    public static int areaOf(byte[] packet) {
        return packet.length - LENGTHS;
    }

    /** One packet in the place of two that follow each other, of which the first {@linkplain #endsWhole ends whole}. The header is left empty. */
    public static byte[] join(byte[] first, byte[] second) {
        assert endsWhole(first) : "only the last block of a packet can continue in the next packet";
        int firstLengths = Short.BYTES * count(first);
        int secondLengths = Short.BYTES * count(second);
        return ByteBuffer.allocate(first.length + areaOf(second))
                .order(ByteOrder.LITTLE_ENDIAN)
                .position(FRAGMENTED)
                .put(second[FRAGMENTED])
                .put(first[CONTINUATION])
                .putShort((short) (count(first) + count(second)))
                .put(first, LENGTHS, firstLengths)
                .put(second, LENGTHS, secondLengths)
                .put(first, LENGTHS + firstLengths, areaOf(first) - firstLengths)
                .put(second, LENGTHS + secondLengths, areaOf(second) - secondLengths)
                .array();
    }

    /** Of the blocks in a packet. */
    static int count(byte[] packet) {
        return Short.toUnsignedInt(
                ByteBuffer.wrap(packet).order(ByteOrder.LITTLE_ENDIAN).getShort(COUNT));
    }

    private int room() {
        return blocks.length - used - Short.BYTES * (count + 1);
    }

    private void append(byte[] message, int offset, int length) {
        System.arraycopy(message, offset, blocks, used, length);
        used += length;
        lengths[count++] = (short) length;
    }

    private void close(int fragmented) {
        var packet = new byte[Multicast.HEADER_BYTES + HEADER_BYTES + Short.BYTES * count + used];
        var out = ByteBuffer.wrap(packet).order(ByteOrder.LITTLE_ENDIAN).position(Multicast.HEADER_BYTES);
        out.putInt(0).put((byte) fragmented).put((byte) continuation).putShort((short) count);
        for (int i = 0; i < count; i++) {
            out.putShort(lengths[i]);
        }
        out.put(blocks, 0, used);
        used = 0;
        count = 0;
        continuation = fragmented;
        packets.accept(packet);
    }
}
