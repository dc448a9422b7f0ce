package org.quorate.clusterfs.wire;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.HexFormat;
import org.quorate.clusterfs.tree.Entry;
import org.quorate.clusterfs.tree.MalformedException;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.clusterfs.tree.TreeSummary;
import org.quorate.clusterfs.wire.Frame.Stored.Kind;

/**
 * Frames on the wire.
 * <pre>
 * |     type u16     |    subtype u16    |          protocol u32         |
 * |             time u32                 |        reserved u32 = 0       |
 * type 0:        | count u64 | body                                       |
 * types 1 to 6:  | epoch: counter u32, time u32, node id u32, pid u32 | body |
 * </pre>
 * What originals do not know is a state of an epoch whose counter is 0. No round has one, and they pass over states of other
 * epochs. The pid says what it is:
 * <pre>
 * 0: {@link Frame.Confirm}: ring u64, members u64
 * 2: {@link Frame.Bundle}: epoch of the round, entries as {@link BundleCodec} packs them
 * 3: {@link Frame.Summary}: epoch of the round, version u64, mtime of the root u32, digest of 32 bytes
 * 4: {@link Frame.Inodes}: epoch of the round, inodes as {@link InodesCodec} packs them
 * 5: {@link Frame.StateHead}: epoch of the round, bytes
 * 6: the ancestry of release 0.2.0; ignored
 * 7 to 12: {@link Frame.Transfer}: epoch, fields as {@link SnapshotCodec} packs them
 * 13: {@link Frame.Origin}: epoch of the round, ancestry as {@link AncestryCodec} packs it
 * 14: {@link Frame.Stored}: epoch of the round, version u64, flags u64 (1: merging, 2: reply, 4: request, 8: roll call)
 * 15: {@link Frame.Merged}: epoch of the round, log as {@link AncestryCodec} packs it
 * </pre>
 */
public final class FrameCodec {
    /** Bytes before the body of a change. */
    public static final int NORMAL_BYTES = 24;

    private static final int BASE_BYTES = 16;
    private static final int EPOCH_BYTES = 16;
    private static final int SYNC_BYTES = BASE_BYTES + EPOCH_BYTES;
    private static final int NORMAL = 0;
    private static final int SYNC_START = 1;
    private static final int STATE = 2;
    private static final int UPDATE = 3;
    private static final int UPDATE_COMPLETE = 4;
    private static final int VERIFY_REQUEST = 5;
    private static final int VERIFY = 6;
    private static final Epoch CONFIRM = new Epoch(0, 0, 0, 0);
    private static final Epoch BUNDLE = new Epoch(0, 0, 0, 2);
    private static final Epoch SUMMARY = new Epoch(0, 0, 0, 3);
    private static final Epoch INODES = new Epoch(0, 0, 0, 4);
    private static final Epoch STATE_HEAD = new Epoch(0, 0, 0, 5);
    private static final Epoch ORIGIN = new Epoch(0, 0, 0, 13);
    private static final Epoch STORED = new Epoch(0, 0, 0, 14);
    private static final Epoch MERGED = new Epoch(0, 0, 0, 15);
    private static final int SUMMARY_BYTES = Long.BYTES + Integer.BYTES + Entry.DIGEST_BYTES;

    private FrameCodec() {}

    /** A frame as the parts of one message. The parts share memory with the frame. */
    public static ByteBuffer[] encode(Frame frame) {
        return switch (frame) {
            case Frame.Normal normal ->
                parts(normalHeader(normal), normal.body().duplicate());
            case Frame.Confirm(int time, long ring, int members) ->
                parts(syncHeader(STATE, time, CONFIRM), number(ring), number(members));
            case Frame.Summary(int time, var epoch, var tree) ->
                parts(syncHeader(STATE, time, SUMMARY), epoch(epoch), summary(tree));
            case Frame.Origin(int time, var epoch, var ancestry) ->
                parts(syncHeader(STATE, time, ORIGIN), epoch(epoch), AncestryCodec.encode(ancestry));
            case Frame.Stored(int time, var epoch, long version, boolean merging, var kind) ->
                parts(
                        syncHeader(STATE, time, STORED),
                        epoch(epoch),
                        number(version),
                        number((merging ? 1 : 0)
                                | (kind == Kind.REPLY ? 2 : 0)
                                | (kind == Kind.REQUEST ? 4 : 0)
                                | (kind == Kind.ROLL_CALL ? 8 : 0)));
            case Frame.Merged(int time, var epoch, var branches) ->
                parts(syncHeader(STATE, time, MERGED), epoch(epoch), AncestryCodec.encode(branches));
            case Frame.Inodes(int time, var epoch, var inodes) ->
                parts(syncHeader(STATE, time, INODES), epoch(epoch), InodesCodec.encode(inodes));
            case Frame.Bundle(int time, var epoch, var entries) ->
                parts(syncHeader(STATE, time, BUNDLE), epoch(epoch), BundleCodec.encode(entries));
            case Frame.StateHead(int time, var epoch, var bytes) ->
                parts(syncHeader(STATE, time, STATE_HEAD), epoch(epoch), ByteBuffer.wrap(bytes));
            case Frame.Transfer transfer -> {
                var encoded = SnapshotCodec.encode(transfer);
                var header = syncHeader(STATE, transfer.timeSeconds(), new Epoch(0, 0, 0, encoded.kind()));
                yield parts(header, epoch(transfer.epoch()), encoded.body());
            }
            case Frame.SyncStart start -> parts(syncHeader(SYNC_START, start));
            case Frame.State state -> parts(syncHeader(STATE, state), ByteBuffer.wrap(state.index()));
            case Frame.Update update -> parts(syncHeader(UPDATE, update), EntryCodec.encode(update.entry()));
            case Frame.UpdateComplete complete -> parts(syncHeader(UPDATE_COMPLETE, complete));
            case Frame.VerifyRequest request -> parts(syncHeader(VERIFY_REQUEST, request), number(request.id()));
            case Frame.Verify verify ->
                parts(syncHeader(VERIFY, verify), number(verify.id()), ByteBuffer.wrap(verify.checksum()));
            case Frame.Foreign _ -> throw new IllegalArgumentException("of another protocol version");
        };
    }

    static ByteBuffer normalHeader(Frame.Normal normal) {
        return header(NORMAL_BYTES, NORMAL, normal.subtype(), normal.timeSeconds())
                .putLong(normal.count())
                .flip();
    }

    private static ByteBuffer syncHeader(int type, Frame.Sync sync) {
        return syncHeader(type, sync.timeSeconds(), sync.epoch());
    }

    private static ByteBuffer syncHeader(int type, int timeSeconds, Epoch epoch) {
        return put(epoch, header(SYNC_BYTES, type, 0, timeSeconds)).flip();
    }

    private static ByteBuffer epoch(Epoch epoch) {
        return put(epoch, ByteBuffer.allocate(EPOCH_BYTES).order(ByteOrder.LITTLE_ENDIAN))
                .flip();
    }

    private static ByteBuffer put(Epoch epoch, ByteBuffer out) {
        return out.putInt(epoch.counter())
                .putInt(epoch.timeSeconds())
                .putInt(epoch.nodeId())
                .putInt(epoch.pid());
    }

    private static ByteBuffer header(int size, int type, int subtype, int timeSeconds) {
        return ByteBuffer.allocate(size)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putShort((short) type)
                .putShort((short) subtype)
                .putInt(Frame.PROTOCOL)
                .putInt(timeSeconds)
                .putInt(0);
    }

    private static ByteBuffer summary(TreeSummary tree) {
        return ByteBuffer.allocate(SUMMARY_BYTES)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putLong(tree.version())
                .putInt(tree.rootMtimeSeconds())
                .put(HexFormat.of().parseHex(tree.digest()))
                .flip();
    }

    private static ByteBuffer number(long number) {
        return ByteBuffer.allocate(Long.BYTES)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putLong(number)
                .flip();
    }

    private static ByteBuffer[] parts(ByteBuffer header, ByteBuffer... body) {
        if (body.length == 0) {
            return new ByteBuffer[] {header};
        }
        var parts = new ByteBuffer[1 + body.length];
        parts[0] = header;
        System.arraycopy(body, 0, parts, 1, body.length);
        return parts;
    }

    /** Whether a message, if it is anything, is a change: the only kind that must not be passed over. */
    public static boolean isNormal(ByteBuffer message) {
        return message.remaining() >= 2
                && message.get(message.position()) == NORMAL
                && message.get(message.position() + 1) == 0;
    }

    /** Returns whether a message is a {@link Frame.Bundle}, without inflating it. */
    public static boolean isBundle(ByteBuffer message) {
        var in = message.slice().order(ByteOrder.LITTLE_ENDIAN);
        return in.remaining() >= SYNC_BYTES
                && in.getShort(0) == STATE
                && in.getInt(2 * Short.BYTES) == Frame.PROTOCOL
                && epochAt(in.position(BASE_BYTES)).equals(BUNDLE);
    }

    /** The count of a change, which begins with 1; 0 if the message ends before it. */
    public static long count(ByteBuffer normal) {
        return normal.remaining() < NORMAL_BYTES
                ? 0
                : normal.slice().order(ByteOrder.LITTLE_ENDIAN).getLong(BASE_BYTES);
    }

    /** The frame in a message. The body of a {@link Frame.Normal} shares memory with the message. */
    public static Frame decode(ByteBuffer message) throws MalformedException {
        var in = message.slice().order(ByteOrder.LITTLE_ENDIAN);
        if (in.remaining() < BASE_BYTES) {
            throw new MalformedException("message of " + in.remaining() + " bytes");
        }
        int type = Short.toUnsignedInt(in.getShort());
        int subtype = Short.toUnsignedInt(in.getShort());
        int protocol = in.getInt();
        int time = in.getInt();
        in.getInt(); // reserved
        if (protocol != Frame.PROTOCOL) {
            return new Frame.Foreign(protocol);
        }
        if (type == NORMAL) {
            need(in, Long.BYTES, "count of a change");
            return new Frame.Normal(subtype, time, in.getLong(), in.slice().order(ByteOrder.LITTLE_ENDIAN));
        }
        var epoch = readEpoch(in);
        return switch (type) {
            case SYNC_START -> new Frame.SyncStart(time, epoch);
            case STATE -> epoch.counter() == 0 ? ofNoRound(time, epoch, in) : new Frame.State(time, epoch, rest(in));
            case UPDATE -> new Frame.Update(time, epoch, EntryCodec.decode(in));
            case UPDATE_COMPLETE -> new Frame.UpdateComplete(time, epoch);
            case VERIFY_REQUEST -> {
                need(in, Long.BYTES, "id of a verification");
                yield new Frame.VerifyRequest(time, epoch, in.getLong());
            }
            case VERIFY -> {
                need(in, Long.BYTES + Entry.DIGEST_BYTES, "checksum");
                yield new Frame.Verify(time, epoch, in.getLong(), readDigest(in));
            }
            default -> throw new MalformedException("message of unknown type " + type);
        };
    }

    private static Frame readStored(int time, ByteBuffer in) throws MalformedException {
        need(in, EPOCH_BYTES + 2 * Long.BYTES, "stored version");
        var epoch = readEpoch(in);
        long version = in.getLong();
        long flags = in.getLong();
        var kind = (flags & 2) != 0
                ? Kind.REPLY
                : (flags & 4) != 0 ? Kind.REQUEST : (flags & 8) != 0 ? Kind.ROLL_CALL : Kind.ANNOUNCEMENT;
        return new Frame.Stored(time, epoch, version, (flags & 1) != 0, kind);
    }

    private static Epoch readEpoch(ByteBuffer in) throws MalformedException {
        need(in, EPOCH_BYTES, "epoch");
        return epochAt(in);
    }

    private static Epoch epochAt(ByteBuffer in) {
        return new Epoch(in.getInt(), in.getInt(), in.getInt(), in.getInt());
    }

    private static Frame ofNoRound(int time, Epoch kind, ByteBuffer in) throws MalformedException {
        if (kind.equals(CONFIRM)) {
            need(in, 2 * Long.BYTES, "ring");
            return new Frame.Confirm(time, in.getLong(), (int) in.getLong());
        }
        if (kind.equals(SUMMARY)) {
            return new Frame.Summary(time, readEpoch(in), readSummary(in));
        }
        if (kind.equals(ORIGIN)) {
            return new Frame.Origin(time, readEpoch(in), AncestryCodec.decode(in));
        }
        if (kind.equals(MERGED)) {
            need(in, EPOCH_BYTES, "merge");
            return new Frame.Merged(time, readEpoch(in), AncestryCodec.decodeLog(in));
        }
        if (kind.equals(STORED)) {
            return readStored(time, in);
        }
        if (kind.equals(INODES)) {
            return new Frame.Inodes(time, readEpoch(in), InodesCodec.decode(in));
        }
        if (kind.equals(STATE_HEAD)) {
            return new Frame.StateHead(time, readEpoch(in), rest(in));
        }
        if (kind.timeSeconds() == 0 && kind.nodeId() == 0 && SnapshotCodec.isKind(kind.pid())) {
            return SnapshotCodec.decode(kind.pid(), time, readEpoch(in), in);
        }
        return kind.equals(BUNDLE)
                ? new Frame.Bundle(time, readEpoch(in), BundleCodec.decode(in))
                : new Frame.State(time, kind, rest(in));
    }

    private static TreeSummary readSummary(ByteBuffer in) throws MalformedException {
        need(in, SUMMARY_BYTES, "summary");
        long version = in.getLong();
        if (version < 0 || version > Tree.MAX_VERSION) {
            throw new MalformedException("summary of version " + version);
        }
        return new TreeSummary(version, in.getInt(), HexFormat.of().formatHex(readDigest(in)));
    }

    private static byte[] readDigest(ByteBuffer in) {
        var digest = new byte[Entry.DIGEST_BYTES];
        in.get(digest);
        return digest;
    }

    private static void need(ByteBuffer in, int bytes, String what) throws MalformedException {
        if (in.remaining() < bytes) {
            throw new MalformedException("message ends before its " + what);
        }
    }

    private static byte[] rest(ByteBuffer in) {
        var rest = new byte[in.remaining()];
        in.get(rest);
        return rest;
    }
}
