package org.quorate.clusterfs.merge;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import org.quorate.clusterfs.merge.Lineage.Affiliation;
import org.quorate.clusterfs.merge.Lineage.Takeover;
import org.quorate.clusterfs.tree.MalformedException;
import org.quorate.clusterfs.tree.Names;

/**
 * The stored form of a {@link Lineage}. Numbers are big-endian. A list, text or byte array starts with its length as u32;
 * an optional value is a list of at most one element.
 *
 * <pre>
 * lineage:     | "QLN1" | standing u8 | met: list of u32 | optional branch | list of merge | optional takeover | addition | logs | CRC-32C |
 * branch:      | version u64 | unused text | list of (path, fingerprint) | list of (node u32, after u64, up to u64, since u32) |
 * merge:       | id | list of (path, fingerprint, content) | list of (path, reason u8, content) |
 * takeover:    | digest | branch | merge id |
 * content:     | fingerprint, 16 bytes | data |
 *
 * addition:    | copy | for each merge: accounts | optional (digest, merge id, copy) of the takeover | forgotten u64 |
 * copy:        | origin u8 | fork u64 | ring ends: list of u64 | optional affiliation | accounts of the branch |
 * affiliation: | cluster name | list of (node name, id u32) | declared name |
 * accounts:    | list of (path, content) |
 *
 * logs:        | log | attendance | agents | for each merge: log | for the takeover: log, attendance, agents |
 * log:         | list of (id u64, after u64, up to u64, replayed u8) |
 * attendance:  | behind: list of u32 | fenced: list of u32 | unmerged: list of u32 | majority: list of u32 | time u32 |
 * agents:      | version u64 | last u32 | since u32 |
 * </pre>
 *
 * Release 0.2.0 neither writes nor reads the addition, and release 0.3.0 not the logs. A takeover without a branch is only in the addition.
 */
public final class LineageCodec {
    private static final int MAGIC = 0x514C4E31;

    /** Release 0.2.0 expects 64 hexadecimal digits here. */
    private static final String UNUSED_DIGEST = "0".repeat(64);

    private interface Writer<T> {
        void write(DataOutputStream out, T value) throws IOException;
    }

    private interface Reader<T> {
        T read(DataInputStream in) throws IOException;
    }

    /** What the addition stores about the current copy, or about the replaced one. */
    private record Copy(
            Provenance provenance,
            @Nullable Affiliation affiliation,
            @Nullable Branch branch) {}

    private LineageCodec() {}

    /** Encodes a lineage. */
    public static byte[] encode(Lineage lineage) {
        var bytes = new ByteArrayOutputStream();
        try (var out = new DataOutputStream(bytes)) {
            out.writeInt(MAGIC);
            out.writeByte(lineage.standing().ordinal());
            writeAll(out, new TreeSet<>(lineage.met()), DataOutputStream::writeInt);
            writeAll(out, optional(lineage.branch()), LineageCodec::writeBranch);
            writeAll(out, lineage.merges(), LineageCodec::writeMerge);
            var takeover = optional(lineage.takeover());
            writeAll(
                    out, takeover.stream().filter(last -> last.branch() != null).toList(), (to, last) -> {
                        writeText(to, last.digest());
                        writeBranch(to, Objects.requireNonNull(last.branch()));
                        writeText(to, last.mergeId());
                    });
            writeCopy(out, new Copy(lineage.provenance(), lineage.affiliation(), lineage.branch()));
            for (var merge : lineage.merges()) {
                writeAccounts(out, merge.bases());
            }
            writeAll(out, takeover, (to, last) -> {
                writeText(to, last.digest());
                writeText(to, last.mergeId());
                writeCopy(to, new Copy(last.provenance(), last.affiliation(), last.branch()));
            });
            out.writeLong(lineage.forgotten());
            writeRecords(out, lineage.provenance());
            for (var merge : lineage.merges()) {
                writeLog(out, merge.branches());
            }
            for (var last : takeover) {
                writeRecords(out, last.provenance());
            }
            out.writeInt(checksum(bytes.toByteArray(), bytes.size()));
        } catch (IOException e) {
            throw new AssertionError("writing to memory cannot fail", e);
        }
        return bytes.toByteArray();
    }

    /** Decodes a lineage, after verifying its checksum. */
    public static Lineage decode(byte[] bytes) throws MalformedException {
        int length = bytes.length - Integer.BYTES;
        if (length < Integer.BYTES || ByteBuffer.wrap(bytes).getInt(length) != checksum(bytes, length)) {
            throw new MalformedException("wrong checksum");
        }
        try (var in = new DataInputStream(new ByteArrayInputStream(bytes, 0, length))) {
            if (in.readInt() != MAGIC) {
                throw new MalformedException("unknown format");
            }
            var standing = readConstant(in, Lineage.Standing.values());
            var met = readNodes(in);
            var branch = readOptional(in, LineageCodec::readBranch);
            var merges = readAll(in, LineageCodec::readMerge);
            var takeover = readOptional(
                    in,
                    from -> new Takeover(readText(from), readBranch(from), readText(from), Provenance.UNKNOWN, null));
            var lineage = new Lineage(standing, met, branch, merges, takeover, Provenance.UNKNOWN, null, 0);
            lineage = in.available() == 0 ? lineage : readAddition(in, lineage);
            return in.available() == 0 ? lineage : readLogs(in, lineage);
        } catch (IOException e) {
            throw new MalformedException("invalid content: " + e);
        }
    }

    private static Lineage readAddition(DataInputStream in, Lineage lineage) throws IOException {
        var copy = readCopy(in, lineage.branch());
        var merges = new ArrayList<Merge>();
        for (var merge : lineage.merges()) {
            merges.add(new Merge(merge.id(), merge.edits(), merge.conflicts(), readAccounts(in)));
        }
        var last = lineage.takeover();
        var takeover = readOptional(in, from -> {
            var digest = readText(from);
            var mergeId = readText(from);
            var replaced = readCopy(from, last == null ? null : last.branch());
            return new Takeover(digest, replaced.branch(), mergeId, replaced.provenance(), replaced.affiliation());
        });
        return new Lineage(
                lineage.standing(),
                lineage.met(),
                copy.branch(),
                merges,
                takeover,
                copy.provenance(),
                copy.affiliation(),
                in.readLong());
    }

    private static Lineage readLogs(DataInputStream in, Lineage lineage) throws IOException {
        var next = lineage.with(readRecords(in, lineage.provenance()));
        var merges = new ArrayList<Merge>();
        for (var merge : lineage.merges()) {
            merges.add(merge.with(readLog(in)));
        }
        var last = lineage.takeover();
        return next.with(merges)
                .withTakeover(
                        last == null
                                ? null
                                : new Takeover(
                                        last.digest(),
                                        last.branch(),
                                        last.mergeId(),
                                        readRecords(in, last.provenance()),
                                        last.affiliation()));
    }

    private static void writeRecords(DataOutputStream out, Provenance provenance) throws IOException {
        writeLog(out, provenance.branches());
        var attendance = provenance.attendance();
        for (var nodes :
                List.of(attendance.behind(), attendance.fenced(), attendance.unmerged(), attendance.majority())) {
            writeAll(out, new TreeSet<>(nodes), DataOutputStream::writeInt);
        }
        out.writeInt(attendance.majoritySeconds());
        out.writeLong(provenance.agents().version());
        out.writeInt(provenance.agents().lastSeconds());
        out.writeInt(provenance.agents().sinceSeconds());
    }

    private static Provenance readRecords(DataInputStream in, Provenance provenance) throws IOException {
        return provenance
                .with(readLog(in))
                .with(new Attendance(readNodes(in), readNodes(in), readNodes(in), readNodes(in), in.readInt()))
                .with(new AgentRun(in.readLong(), in.readInt(), in.readInt()));
    }

    private static Set<Integer> readNodes(DataInputStream in) throws IOException {
        return Set.copyOf(readAll(in, DataInputStream::readInt));
    }

    private static void writeLog(DataOutputStream out, BranchLog log) throws IOException {
        writeAll(out, log.segments(), (to, segment) -> {
            to.writeLong(segment.id());
            to.writeLong(segment.after());
            to.writeLong(segment.upTo());
            to.writeBoolean(segment.replayed());
        });
    }

    private static BranchLog readLog(DataInputStream in) throws IOException {
        return new BranchLog(readAll(
                in,
                from -> new BranchLog.Segment(from.readLong(), from.readLong(), from.readLong(), from.readBoolean())));
    }

    private static void writeCopy(DataOutputStream out, Copy copy) throws IOException {
        out.writeByte(copy.provenance().origin().ordinal());
        out.writeLong(copy.provenance().fork());
        writeAll(out, copy.provenance().ringEnds(), DataOutputStream::writeLong);
        writeAll(out, optional(copy.affiliation()), (to, affiliation) -> {
            writeText(to, affiliation.cluster().name());
            writeAll(to, new TreeMap<>(affiliation.cluster().nodes()).entrySet(), (list, node) -> {
                writeText(list, node.getKey());
                list.writeInt(node.getValue());
            });
            writeText(to, affiliation.declaredName());
        });
        var branch = copy.branch();
        writeAccounts(out, branch == null ? Map.of() : branch.base().accounts());
    }

    private static Copy readCopy(DataInputStream in, @Nullable Branch branch) throws IOException {
        var provenance = new Provenance(
                readConstant(in, Provenance.Origin.values()), in.readLong(), readAll(in, DataInputStream::readLong));
        var affiliation = readOptional(
                in,
                from -> new Affiliation(
                        new Cluster(readText(from), readMap(from, DataInputStream::readInt)), readText(from)));
        var accounts = readAccounts(in);
        return new Copy(
                provenance,
                affiliation,
                branch == null
                        ? null
                        : new Branch(
                                new Baseline(
                                        branch.base().version(), branch.base().paths(), accounts),
                                branch.spans()));
    }

    private static void writeAccounts(DataOutputStream out, Map<String, Content> accounts) throws IOException {
        writeAll(out, new TreeMap<>(accounts).entrySet(), (to, file) -> {
            writeText(to, file.getKey());
            writeContent(to, file.getValue());
        });
    }

    private static Map<String, Content> readAccounts(DataInputStream in) throws IOException {
        return readMap(in, LineageCodec::readContent);
    }

    private static <T> Map<String, T> readMap(DataInputStream in, Reader<T> reader) throws IOException {
        var map = new LinkedHashMap<String, T>();
        readAll(in, from -> Map.entry(readText(from), reader.read(from)))
                .forEach(entry -> map.put(entry.getKey(), entry.getValue()));
        return map;
    }

    private static <T> @Nullable T readOptional(DataInputStream in, Reader<T> reader) throws IOException {
        var values = readAll(in, reader);
        return values.isEmpty() ? null : values.getFirst();
    }

    private static <T> List<T> optional(@Nullable T value) {
        return value == null ? List.of() : List.of(value);
    }

    private static int checksum(byte[] bytes, int length) {
        var sum = new CRC32C();
        sum.update(bytes, 0, length);
        return (int) sum.getValue();
    }

    private static void writeBranch(DataOutputStream out, Branch branch) throws IOException {
        out.writeLong(branch.base().version());
        writeText(out, UNUSED_DIGEST);
        writeAll(out, branch.base().paths().entrySet(), (to, entry) -> {
            writeText(to, entry.getKey());
            writeFingerprint(to, entry.getValue());
        });
        writeAll(out, branch.spans(), (to, span) -> {
            to.writeInt(span.node());
            to.writeLong(span.after());
            to.writeLong(span.upTo());
            to.writeInt(span.sinceSeconds());
        });
    }

    private static Branch readBranch(DataInputStream in) throws IOException {
        long version = in.readLong();
        readText(in);
        var paths = readMap(in, LineageCodec::readFingerprint);
        var spans =
                readAll(in, from -> new Branch.Span(from.readInt(), from.readLong(), from.readLong(), from.readInt()));
        return new Branch(new Baseline(version, paths, Map.of()), spans);
    }

    private static void writeMerge(DataOutputStream out, Merge merge) throws IOException {
        writeText(out, merge.id());
        writeAll(out, merge.edits(), (to, edit) -> {
            writeText(to, edit.path());
            writeFingerprint(to, edit.expected());
            writeContent(to, edit.wanted());
        });
        writeAll(out, merge.conflicts(), (to, conflict) -> {
            writeText(to, conflict.path());
            to.writeByte(conflict.reason().ordinal());
            writeContent(to, conflict.kept());
        });
    }

    private static Merge readMerge(DataInputStream in) throws IOException {
        return new Merge(
                readText(in),
                readAll(in, from -> new Merge.Edit(readText(from), readFingerprint(from), readContent(from))),
                readAll(
                        in,
                        from -> new Conflict(
                                readText(from), readConstant(from, Conflict.Reason.values()), readContent(from))),
                Map.of());
    }

    private static void writeContent(DataOutputStream out, Content content) throws IOException {
        writeFingerprint(out, content.fingerprint());
        writeBytes(out, content.data());
    }

    private static Content readContent(DataInputStream in) throws IOException {
        return new Content(readFingerprint(in), readBytes(in));
    }

    private static void writeFingerprint(DataOutputStream out, Fingerprint fingerprint) throws IOException {
        out.writeLong(fingerprint.high());
        out.writeLong(fingerprint.low());
    }

    private static Fingerprint readFingerprint(DataInputStream in) throws IOException {
        return new Fingerprint(in.readLong(), in.readLong());
    }

    private static void writeText(DataOutputStream out, String text) throws IOException {
        writeBytes(out, Names.encode(text));
    }

    private static String readText(DataInputStream in) throws IOException {
        return Names.decode(readBytes(in));
    }

    private static void writeBytes(DataOutputStream out, byte[] bytes) throws IOException {
        out.writeInt(bytes.length);
        out.write(bytes);
    }

    private static byte[] readBytes(DataInputStream in) throws IOException {
        return in.readNBytes(readLength(in));
    }

    private static <T> void writeAll(DataOutputStream out, Collection<T> values, Writer<T> writer) throws IOException {
        out.writeInt(values.size());
        for (var value : values) {
            writer.write(out, value);
        }
    }

    private static <T> List<T> readAll(DataInputStream in, Reader<T> reader) throws IOException {
        var values = new ArrayList<T>();
        for (int left = readLength(in); left > 0; left--) {
            values.add(reader.read(in));
        }
        return values;
    }

    private static int readLength(DataInputStream in) throws IOException {
        int length = in.readInt();
        if (length < 0 || length > in.available()) {
            throw new EOFException("length " + length);
        }
        return length;
    }

    private static <T> T readConstant(DataInputStream in, T[] constants) throws IOException {
        int index = in.readUnsignedByte();
        if (index >= constants.length) {
            throw new IOException("unknown constant " + index);
        }
        return constants[index];
    }
}
