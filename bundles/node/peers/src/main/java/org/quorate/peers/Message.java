package org.quorate.peers;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;

/** What two nodes exchange through the ring to set up a connection. A reader ignores unknown kinds and trailing fields. */
sealed interface Message {
    /** Returns the node that the message is for. */
    int recipient();

    /** Returns the random ID of the connection. */
    String id();

    /**
     * Asks a node to listen.
     *
     * @param network a CIDR, or empty for the first link
     * @param fingerprint of the caller's certificate
     */
    record Request(int recipient, String id, String service, boolean encrypted, String network, String fingerprint)
            implements Message {}

    /** Names where the node listens, the fingerprint of its certificate, and the plugin with the service, which is empty for a built-in one. */
    record Offer(int recipient, String id, String address, int port, String fingerprint, String plugin)
            implements Message {}

    /** Reports that the caller has closed a connection to a plugin after a timeout. */
    record Abandoned(int recipient, String id) implements Message {}

    /** Gives the reason why the node does not listen. */
    record Refusal(int recipient, String id, String reason) implements Message {}

    default ByteBuffer encode() throws IOException {
        var bytes = new ByteArrayOutputStream();
        var out = new DataOutputStream(bytes);
        out.writeInt(recipient());
        out.writeUTF(id());
        switch (this) {
            case Request request -> {
                out.writeByte('Q');
                out.writeUTF(request.service());
                out.writeBoolean(request.encrypted());
                out.writeUTF(request.network());
                out.writeUTF(request.fingerprint());
            }
            case Offer offer -> {
                out.writeByte('O');
                out.writeUTF(offer.address());
                out.writeShort(offer.port());
                out.writeUTF(offer.fingerprint());
                out.writeUTF(offer.plugin());
            }
            case Abandoned _ -> out.writeByte('A');
            case Refusal refusal -> {
                out.writeByte('R');
                out.writeUTF(refusal.reason());
            }
        }
        return ByteBuffer.wrap(bytes.toByteArray());
    }

    static Optional<Message> decode(ByteBuffer buffer) throws IOException {
        var bytes = new byte[buffer.remaining()];
        buffer.duplicate().get(bytes);
        var in = new DataInputStream(new ByteArrayInputStream(bytes));
        int recipient = in.readInt();
        var id = in.readUTF();
        return switch (in.readByte()) {
            case 'Q' ->
                Optional.of(new Request(recipient, id, in.readUTF(), in.readBoolean(), in.readUTF(), in.readUTF()));
            case 'O' ->
                Optional.of(new Offer(
                        recipient,
                        id,
                        in.readUTF(),
                        in.readUnsignedShort(),
                        in.readUTF(),
                        in.available() > 0 ? in.readUTF() : ""));
            case 'A' -> Optional.of(new Abandoned(recipient, id));
            case 'R' -> Optional.of(new Refusal(recipient, id, in.readUTF()));
            default -> Optional.empty();
        };
    }
}
