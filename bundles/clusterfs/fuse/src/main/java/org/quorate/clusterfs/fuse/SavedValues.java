package org.quorate.clusterfs.fuse;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.quorate.tree.TreeEntry;

/** Encodes the values of a {@link MountState} for another process. Each value has a tag for its type. */
final class SavedValues {
    private SavedValues() {}

    static byte[] encode(List<?> values) {
        var bytes = new ByteArrayOutputStream();
        try {
            write(new DataOutputStream(bytes), values);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    static List<?> decode(byte[] bytes) throws IOException {
        if (read(new DataInputStream(new ByteArrayInputStream(bytes))) instanceof List<?> values) {
            return values;
        }
        throw new IOException("the state is not a list");
    }

    private static void write(DataOutputStream out, Object value) throws IOException {
        switch (value) {
            case Boolean flag -> out.writeByte(flag ? 'T' : 'F');
            case Integer number -> tagged(out, 'I').writeInt(number);
            case Long number -> tagged(out, 'J').writeLong(number);
            case String text -> tagged(out, 'S').writeUTF(text);
            case byte[] bytes -> {
                tagged(out, 'B').writeInt(bytes.length);
                out.write(bytes);
            }
            case List<?> list -> {
                tagged(out, 'L').writeInt(list.size());
                for (var element : list) {
                    write(out, element);
                }
            }
            case Map<?, ?> map -> {
                tagged(out, 'M').writeInt(map.size());
                for (var entry : map.entrySet()) {
                    write(out, entry.getKey());
                    write(out, entry.getValue());
                }
            }
            case TreeEntry entry -> {
                tagged(out, 'E').writeLong(entry.inode());
                out.writeLong(entry.parent());
                out.writeUTF(entry.name());
                out.writeUTF(entry.kind().name());
                out.writeInt(entry.size());
                out.writeLong(entry.version());
                out.writeInt(entry.mtimeSeconds());
                out.writeInt(entry.mode());
            }
            default -> throw new IllegalArgumentException(value.getClass().getName());
        }
    }

    private static DataOutputStream tagged(DataOutputStream out, char tag) throws IOException {
        out.writeByte(tag);
        return out;
    }

    private static Object read(DataInputStream in) throws IOException {
        return switch (in.readByte()) {
            case 'T' -> true;
            case 'F' -> false;
            case 'I' -> in.readInt();
            case 'J' -> in.readLong();
            case 'S' -> in.readUTF();
            case 'B' -> in.readNBytes(in.readInt());
            case 'L' -> {
                var list = new ArrayList<Object>();
                for (int left = in.readInt(); left > 0; left--) {
                    list.add(read(in));
                }
                yield list;
            }
            case 'M' -> {
                var map = new HashMap<Object, Object>();
                for (int left = in.readInt(); left > 0; left--) {
                    map.put(read(in), read(in));
                }
                yield map;
            }
            case 'E' ->
                new TreeEntry(
                        in.readLong(),
                        in.readLong(),
                        in.readUTF(),
                        TreeEntry.Kind.valueOf(in.readUTF()),
                        in.readInt(),
                        in.readLong(),
                        in.readInt(),
                        in.readInt());
            default -> throw new IOException("the state has an unknown type");
        };
    }
}
