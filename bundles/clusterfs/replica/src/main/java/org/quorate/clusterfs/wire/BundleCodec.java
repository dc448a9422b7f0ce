package org.quorate.clusterfs.wire;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.DataFormatException;
import java.util.zip.Deflater;
import java.util.zip.Inflater;
import org.quorate.clusterfs.tree.Entry;
import org.quorate.clusterfs.tree.MalformedException;

/**
 * Many entries in one piece.
 * <pre>
 * | bytes of the rest u32 | deflated: | bytes of the entry u32 | entry, see {@link EntryCodec} | for each entry |
 * </pre>
 */
final class BundleCodec {
    /** What one may take when it is unpacked; it is said before, so that nobody is made to unpack more. */
    private static final int MAX_BYTES = 1 << 20;

    private BundleCodec() {}

    static ByteBuffer encode(List<Entry> entries) {
        var encoded = entries.stream().map(EntryCodec::encode).toList();
        int bytes = encoded.stream()
                .mapToInt(entry -> Integer.BYTES + entry.remaining())
                .sum();
        if (bytes > MAX_BYTES) {
            throw new IllegalArgumentException("bundle of " + bytes + " bytes");
        }
        var plain = ByteBuffer.allocate(bytes).order(ByteOrder.LITTLE_ENDIAN);
        encoded.forEach(entry -> plain.putInt(entry.remaining()).put(entry));
        return deflate(plain.flip());
    }

    private static ByteBuffer deflate(ByteBuffer plain) {
        var out = new ByteArrayOutputStream(plain.remaining() / 2);
        var length = ByteBuffer.allocate(Integer.BYTES).order(ByteOrder.LITTLE_ENDIAN);
        out.writeBytes(length.putInt(plain.remaining()).array());
        try (var deflater = new Deflater(Deflater.BEST_SPEED, true)) {
            deflater.setInput(plain);
            deflater.finish();
            var piece = new byte[8192];
            while (!deflater.finished()) {
                out.write(piece, 0, deflater.deflate(piece));
            }
        }
        return ByteBuffer.wrap(out.toByteArray());
    }

    static List<Entry> decode(ByteBuffer in) throws MalformedException {
        var plain = inflate(in);
        var entries = new ArrayList<Entry>();
        while (plain.hasRemaining()) {
            int bytes = plain.remaining() < Integer.BYTES ? -1 : plain.getInt();
            if (bytes < 0 || bytes > plain.remaining()) {
                throw new MalformedException("bundle ends before its entry " + entries.size());
            }
            entries.add(EntryCodec.decode(plain.slice(plain.position(), bytes).order(ByteOrder.LITTLE_ENDIAN)));
            plain.position(plain.position() + bytes);
        }
        return entries;
    }

    private static ByteBuffer inflate(ByteBuffer in) throws MalformedException {
        int bytes = in.remaining() < Integer.BYTES ? -1 : in.getInt();
        if (bytes < 0 || bytes > MAX_BYTES) {
            throw new MalformedException("bundle of " + bytes + " bytes");
        }
        var plain = ByteBuffer.allocate(bytes).order(ByteOrder.LITTLE_ENDIAN);
        try (var inflater = new Inflater(true)) {
            inflater.setInput(in);
            while (plain.hasRemaining() && inflater.inflate(plain) > 0) {
                // goes on
            }
        } catch (DataFormatException e) {
            throw new MalformedException("bundle cannot be unpacked: " + e.getMessage());
        }
        if (plain.hasRemaining()) {
            throw new MalformedException("bundle ends after " + plain.position() + " of " + bytes + " bytes");
        }
        return plain.flip();
    }
}
