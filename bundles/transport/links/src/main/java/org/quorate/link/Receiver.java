package org.quorate.link;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.quorate.link.crypto.Envelope;
import org.quorate.link.crypto.KeySlots;
import org.quorate.link.packet.Packets;

/**
 * The way in: packets are opened, their headers checked, and data put together to frames, which are unpacked and delivered. All
 * arrays are reused; there is one packet at a time.
 */
final class Receiver implements AutoCloseable {
    private static final int FRAME_TARGET = 9;

    private final int nodeId;
    private final int version;
    private final KeySlots keys;
    private final Compressions compressions;
    private final LinkOutput output;
    private final byte[] sealed = new byte[Reassembly.MOST_BYTES];
    private final byte[] plain = new byte[Envelope.AT + Reassembly.MOST_BYTES];
    private final ByteBuffer plainView = ByteBuffer.wrap(plain).order(ByteOrder.LITTLE_ENDIAN);

    Receiver(int nodeId, int version, KeySlots keys, Compressions compressions, LinkOutput output) {
        this.nodeId = nodeId;
        this.version = version;
        this.keys = keys;
        this.compressions = compressions;
        this.output = output;
    }

    /** The array that has the opened packet, from {@link Envelope#AT} on. */
    byte[] packet() {
        return plain;
    }

    /**
     * Answers the length of the packet, or -1 if it is not of who has the key.
     *
     * @param datagram not longer than a frame may be
     * @param openedBy what the last packet of that node was opened with
     */
    int open(ByteBuffer datagram, int openedBy) {
        int length = datagram.remaining();
        if (keys.isClear()) {
            datagram.get(datagram.position(), plain, Envelope.AT, length);
            return length;
        }
        datagram.get(datagram.position(), sealed, 0, length);
        return keys.open(sealed, length, plain, openedBy);
    }

    /**
     * What is wrong with the header of the opened packet, if anything.
     *
     * @param peer the node whose address it came from, if there is one
     */
    @Nullable
    Drop refusal(int bytes, @Nullable Peer peer, Peers peers) {
        if (bytes < Packets.LEAST_BYTES) {
            return Drop.MALFORMED;
        }
        if (Packets.version(plain, Envelope.AT) != version) {
            return Drop.WRONG_VERSION;
        }
        int node = Packets.node(plain, Envelope.AT);
        if (node == nodeId) {
            return Drop.REFLECTED;
        }
        if (peers.node(node) == null) {
            return Drop.UNKNOWN_NODE;
        }
        return peer == null || peer.nodeId() == node ? null : Drop.FORGED;
    }

    /** Whether the opened packet, which says that it is data, can be. */
    boolean isData(int bytes) {
        int fragments = Packets.fragments(plain, Envelope.AT);
        return bytes > Packets.DATA_HEADER_BYTES
                && Packets.sequence(plain, Envelope.AT) != 0
                && fragments != 0
                && (fragments > 1 || Packets.index(plain, Envelope.AT) <= 1)
                && Packets.channel(plain, Envelope.AT) == 0;
    }

    /** Delivers the frame that is complete with this packet, if one is; answers why not, if that is not as it should be. */
    @Nullable
    Drop data(Peer peer, int bytes) {
        int sequence = Packets.sequence(plain, Envelope.AT);
        if (!peer.window().isNew(sequence)) {
            return Drop.DUPLICATE;
        }
        int fragments = Packets.fragments(plain, Envelope.AT);
        int index = Packets.index(plain, Envelope.AT);
        int compression = Packets.compression(plain, Envelope.AT);
        int at = Envelope.AT + Packets.DATA_HEADER_BYTES;
        int length = bytes - Packets.DATA_HEADER_BYTES;
        if (fragments == 1) {
            return frame(
                    peer, sequence, compression, plainView.clear().position(at).limit(at + length));
        }
        return switch (peer.reassembly().add(sequence, fragments, index, compression, plain, at, length)) {
            case WAITING -> null;
            case COMPLETE ->
                frame(peer, sequence, compression, peer.reassembly().frame());
            case DUPLICATE -> Drop.DUPLICATE;
            case MALFORMED -> Drop.MALFORMED;
        };
    }

    /** A frame with all its bytes. */
    private @Nullable Drop frame(Peer peer, int sequence, int model, ByteBuffer bytes) {
        var frame = bytes;
        if (model != 0) {
            var compression = compressions.of(model);
            if (compression == null) {
                return Drop.UNKNOWN_COMPRESSION;
            }
            frame = compressions.unpack(compression, bytes);
        }
        if (frame.remaining() < LinkLayer.LEAST_FRAME_BYTES) {
            return Drop.MALFORMED;
        }
        int target = frame.getInt(frame.position() + FRAME_TARGET);
        boolean ours = target == 0 || target == nodeId;
        if (ours) {
            output.deliver(frame);
        }
        peer.window().received(sequence);
        return ours ? null : Drop.FOREIGN_TARGET;
    }

    /** Overwrites packets. */
    @Override
    public void close() {
        Arrays.fill(plain, (byte) 0);
    }
}
