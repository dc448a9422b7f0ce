package org.quorate.guest.qemu.replication;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.quorate.spi.guest.DiskImage;
import org.quorate.spi.guest.DiskSnapshot;

/** A client of the Network Block Device protocol on a Unix socket, with one request at a time. An interrupt closes it. */
final class NbdClient implements DiskImage {
    private static final long OPTION_MAGIC = 0x49484156454f5054L;
    private static final int FIXED_NEWSTYLE = 1;
    private static final int OPTION_GO = 7;
    private static final int OPTION_STRUCTURED_REPLY = 8;
    private static final int OPTION_SET_META_CONTEXT = 10;
    private static final int REPLY_ACK = 1;
    private static final int REPLY_INFO = 3;
    private static final int REPLY_META_CONTEXT = 4;
    private static final int REQUEST_MAGIC = 0x25609513;
    private static final int SIMPLE_MAGIC = 0x67446698;
    private static final int CHUNK_MAGIC = 0x668e33ef;
    private static final int READ = 0;
    private static final int WRITE = 1;
    private static final int FLUSH = 3;
    private static final int WRITE_ZEROES = 6;
    private static final int BLOCK_STATUS = 7;
    private static final int FLAG_ONE_EXTENT = 1 << 19;
    private static final int STATE_ZERO = 2;
    private static final int CHUNK_DATA = 1;
    private static final int CHUNK_STATUS = 5;
    private static final int CHUNK_ERROR = 0x8000;
    private static final int ENOSPC = 28;

    /** The reply has eight bytes for each extent. */
    private static final int MAX_STATUS_BYTES = HeldSockets.MAX_REPLY_BYTES / 8 * DiskSnapshot.BLOCK_BYTES;

    private static final int MAX_HOLE_BYTES = 1 << 30;

    private record Chunk(int type, ByteBuffer payload) {}

    private final String name;
    private final SocketChannel channel;
    private final Closeable server;
    private final DataInputStream in;
    private final DataOutputStream out;
    private long size;
    private boolean hasBitmap;
    private boolean hasHoles;

    /** Takes over a connected channel, and a server to close after it. {@code name} identifies the disk in messages. */
    NbdClient(String name, SocketChannel channel, Closeable server) {
        this.name = name;
        this.channel = channel;
        this.server = server;
        in = new DataInputStream(new BufferedInputStream(Channels.newInputStream(channel)));
        out = new DataOutputStream(new BufferedOutputStream(Channels.newOutputStream(channel)));
    }

    /** Selects an export, and the bitmap for {@link #dirtyBlocks}. Only an export without a bitmap reports its holes. */
    void negotiate(String export, Optional<String> bitmap) throws IOException {
        in.skipNBytes(Long.BYTES);
        if (in.readLong() != OPTION_MAGIC || (in.readShort() & FIXED_NEWSTYLE) == 0) {
            throw new IOException(name + ": the NBD server has an unknown protocol");
        }
        out.writeInt(FIXED_NEWSTYLE);
        option(OPTION_STRUCTURED_REPLY, ByteBuffer.allocate(0));
        var context = bitmap.map(name -> "qemu:dirty-bitmap:" + name).orElse("base:allocation");
        boolean granted = option(
                OPTION_SET_META_CONTEXT,
                text(text(ByteBuffer.allocate(1024), export).putInt(1), context));
        hasBitmap = granted && bitmap.isPresent();
        hasHoles = granted && bitmap.isEmpty();
        option(OPTION_GO, text(ByteBuffer.allocate(1024), export).putShort((short) 0));
    }

    private static ByteBuffer text(ByteBuffer buffer, String text) {
        var bytes = text.getBytes(UTF_8);
        return buffer.putInt(bytes.length).put(bytes);
    }

    /** Returns whether the server has selected a metadata context. */
    private boolean option(int option, ByteBuffer data) throws IOException {
        out.writeLong(OPTION_MAGIC);
        out.writeInt(option);
        out.writeInt(data.position());
        out.write(data.array(), 0, data.position());
        out.flush();
        boolean selected = false;
        int type;
        do {
            in.skipNBytes(Long.BYTES + Integer.BYTES);
            type = in.readInt();
            var payload = payload(in.readInt());
            if (type < 0) {
                throw new IOException(name + ": the NBD server refused: " + new String(payload.array(), UTF_8));
            }
            if (type == REPLY_INFO && payload.getShort() == 0) {
                size = payload.getLong();
            }
            selected |= type == REPLY_META_CONTEXT;
        } while (type != REPLY_ACK);
        return selected;
    }

    @Override
    public long size() {
        return size;
    }

    @Override
    public byte[] read(long offset, int length) throws IOException {
        var data = new byte[length];
        for (int done = 0; done < length; done += HeldSockets.MAX_REPLY_BYTES) {
            int part = Math.min(HeldSockets.MAX_REPLY_BYTES, length - done);
            for (var chunk : request(READ, offset + done, part, new byte[0])) {
                if (chunk.type() == CHUNK_DATA) { // The other chunks are holes.
                    int start = Math.toIntExact(chunk.payload().getLong() - offset);
                    chunk.payload().get(data, start, chunk.payload().remaining());
                }
            }
        }
        return data;
    }

    @Override
    public void write(long offset, byte[] data) throws IOException {
        boolean zeros = Arrays.equals(data, new byte[data.length]);
        request(zeros ? WRITE_ZEROES : WRITE, offset, data.length, zeros ? new byte[0] : data);
    }

    @Override
    public void allocate(long offset, int length) throws IOException {
        request(WRITE, offset, length, read(offset, length));
    }

    @Override
    public void flush() throws IOException {
        request(FLUSH, 0, 0, new byte[0]);
    }

    /** Returns the blocks that the bitmap marks; empty if the export has none. */
    Optional<BitSet> dirtyBlocks(int blockBytes) throws IOException {
        if (!hasBitmap) {
            return Optional.empty();
        }
        var blocks = new BitSet();
        for (long offset = 0; offset < size; ) {
            var extents = extents(0, offset, MAX_STATUS_BYTES);
            while (extents.hasRemaining()) {
                long end = Math.min(size, offset + Integer.toUnsignedLong(extents.getInt()));
                if ((extents.getInt() & 1) != 0) {
                    blocks.set(Math.toIntExact(offset / blockBytes), Math.toIntExact(Math.ceilDiv(end, blockBytes)));
                }
                offset = end;
            }
        }
        return Optional.of(blocks);
    }

    @Override
    public long nextData(long offset) throws IOException {
        return nextData(offset, size);
    }

    /** Searches only up to an offset. */
    long nextData(long offset, long end) throws IOException {
        long position = offset;
        while (hasHoles && position < end) {
            var extent = extents(FLAG_ONE_EXTENT, position, (int) Math.min(MAX_HOLE_BYTES, end - position));
            long length = Integer.toUnsignedLong(extent.getInt());
            if ((extent.getInt() & STATE_ZERO) == 0 || length == 0) {
                break;
            }
            position += length;
        }
        return Math.min(position, end);
    }

    /** Returns pairs of a 32-bit length and a 32-bit state. */
    private ByteBuffer extents(int flags, long offset, int maxBytes) throws IOException {
        return request(flags | BLOCK_STATUS, offset, (int) Math.min(maxBytes, size - offset), new byte[0]).stream()
                .filter(chunk -> chunk.type() == CHUNK_STATUS)
                .findFirst()
                .orElseThrow(() -> new IOException(name + ": QEMU did not return the state of the blocks"))
                .payload()
                .position(Integer.BYTES);
    }

    private List<Chunk> request(int command, long offset, int length, byte[] data) throws IOException {
        try {
            out.writeInt(REQUEST_MAGIC);
            out.writeInt(command); // The upper half has the flags.
            out.writeLong(0);
            out.writeLong(offset);
            out.writeInt(length);
            out.write(data);
            out.flush();
            return reply();
        } catch (IOException e) {
            channel.close(); // The rest of the reply must not count as the next one.
            var problem = Objects.requireNonNullElse(e.getMessage(), "QEMU has closed the disk");
            throw new IOException("cannot access " + name + " at byte " + offset + ": " + problem, e);
        }
    }

    private List<Chunk> reply() throws IOException {
        var chunks = new ArrayList<Chunk>();
        for (boolean done = false; !done; ) {
            int magic = in.readInt();
            int header = in.readInt();
            in.skipNBytes(Long.BYTES);
            if (magic == SIMPLE_MAGIC && header == 0) {
                break;
            }
            if (magic != CHUNK_MAGIC) {
                throw error(header);
            }
            var chunk = new Chunk(header & 0xffff, payload(in.readInt()));
            if ((chunk.type() & CHUNK_ERROR) != 0) {
                throw error(chunk.payload().getInt());
            }
            chunks.add(chunk);
            done = (header >>> 16 & 1) != 0;
        }
        return chunks;
    }

    private static IOException error(int code) {
        return new IOException(code == ENOSPC ? "no space left on the storage" : "I/O error " + code);
    }

    private ByteBuffer payload(int length) throws IOException {
        var bytes = new byte[length];
        in.readFully(bytes);
        return ByteBuffer.wrap(bytes);
    }

    @Override
    public void close() throws IOException {
        try (server) {
            channel.close();
        }
    }
}
