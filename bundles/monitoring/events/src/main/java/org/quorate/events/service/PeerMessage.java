package org.quorate.events.service;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;
import org.quorate.events.EventQuery;
import org.quorate.events.store.EventCodec;
import org.quorate.events.store.Selection;

/**
 * A message in the group of the event logs. A node ignores kinds that it does not know, and bytes after the known fields.
 *
 * @param target the id of the node that is to process it
 * @param request relates a reply to its request
 */
record PeerMessage(int kind, int target, long request, byte[] body) {
    /** Announces the sender's stop to all nodes. */
    static final int STOPPING = 1;

    /** Asks for the wall clock. */
    static final int CLOCK = 2;

    /** Asks for the events that match a query. */
    static final int SELECT = 3;

    static final int REPLY = 4;

    /** A reply whose body is a message for the operator. */
    static final int FAILURE = 5;

    private static final int HEADER_BYTES = 13;
    private static final int MAX_INFLATED_BYTES = 16 << 20;

    ByteBuffer encode() {
        return ByteBuffer.allocate(HEADER_BYTES + body.length)
                .put((byte) kind)
                .putInt(target)
                .putLong(request)
                .put(body)
                .flip();
    }

    static Optional<PeerMessage> decode(ByteBuffer message) {
        var in = message.slice(); // big endian
        if (in.remaining() < HEADER_BYTES) {
            return Optional.empty();
        }
        var body = new byte[in.remaining() - HEADER_BYTES];
        in.get(HEADER_BYTES, body);
        return Optional.of(new PeerMessage(in.get(), in.getInt(), in.getLong(), body));
    }

    static byte[] of(Instant time) {
        return ByteBuffer.allocate(Long.BYTES).putLong(time.toEpochMilli()).array();
    }

    static byte[] of(EventQuery query) throws IOException {
        var bytes = new ByteArrayOutputStream();
        var out = new DataOutputStream(bytes);
        out.writeLong(query.since().toEpochMilli());
        out.writeLong(query.until().toEpochMilli());
        out.writeInt(query.limit());
        out.writeUTF(String.join(",", query.nodes()));
        out.writeUTF(String.join(",", query.types()));
        return bytes.toByteArray();
    }

    /** Compresses a selection, and omits its oldest events until it fits. */
    static byte[] of(Selection selection, int maxBytes) throws IOException {
        var lines = EventCodec.encode(selection.events());
        var bytes = new ByteArrayOutputStream();
        try (var out = new DataOutputStream(new DeflaterOutputStream(bytes))) {
            out.writeBoolean(selection.truncated());
            out.writeInt(selection.damaged());
            out.write(lines);
        }
        return selection.events().isEmpty()
                        || (bytes.size() + HEADER_BYTES <= maxBytes && lines.length <= MAX_INFLATED_BYTES)
                ? bytes.toByteArray()
                : of(selection.newest(selection.events().size() / 2), maxBytes);
    }

    Instant time() throws IOException {
        return Instant.ofEpochMilli(new DataInputStream(new ByteArrayInputStream(body)).readLong());
    }

    EventQuery query() throws IOException {
        var in = new DataInputStream(new ByteArrayInputStream(body));
        var since = Instant.ofEpochMilli(in.readLong());
        var until = Instant.ofEpochMilli(in.readLong());
        int limit = in.readInt();
        try {
            return new EventQuery(since, until, words(in.readUTF()), words(in.readUTF()), limit);
        } catch (IllegalArgumentException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    private static Set<String> words(String list) {
        return Stream.of(list.split(",")).filter(word -> !word.isEmpty()).collect(Collectors.toSet());
    }

    Selection selection() throws IOException {
        try (var in = new DataInputStream(new InflaterInputStream(new ByteArrayInputStream(body)))) {
            boolean truncated = in.readBoolean();
            int damaged = in.readInt();
            var lines = EventCodec.decode(in.readNBytes(MAX_INFLATED_BYTES));
            return new Selection(lines.events(), truncated, damaged + lines.damaged());
        }
    }
}
