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
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;
import org.quorate.events.EventQuery;
import org.quorate.events.store.EventCodec;
import org.quorate.events.store.Selection;
import org.quorate.events.timeline.EventSource;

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

    /** Announces to all nodes that the sender has recorded an event since a feed last read its log. */
    static final int RECORDED = 6;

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

    /** Encodes the request of a feed: a query for release 0.2.0, followed by the logical clock. */
    static byte[] ofPosition(long clock) throws IOException {
        var query = of(EventSource.since(clock));
        return ByteBuffer.allocate(query.length + Long.BYTES)
                .put(query)
                .putLong(clock)
                .array();
    }

    /** Returns the logical clock in the request of a feed; empty for a plain query. */
    Optional<Long> position() throws IOException {
        int end = of(query()).length;
        return body.length < end + Long.BYTES
                ? Optional.empty()
                : Optional.of(ByteBuffer.wrap(body).getLong(end));
    }

    /** Compresses a selection, and omits its oldest events until it fits. */
    static byte[] of(Selection selection, int maxBytes) throws IOException {
        return of(selection, maxBytes, Selection::newest);
    }

    /** Compresses a selection, and shortens it until it fits. */
    static byte[] of(Selection selection, int maxBytes, BiFunction<Selection, Integer, Selection> shorten)
            throws IOException {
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
                : of(shorten.apply(selection, selection.events().size() / 2), maxBytes, shorten);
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
