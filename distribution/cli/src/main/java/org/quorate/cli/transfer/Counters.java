package org.quorate.cli.transfer;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.quorate.launcher.FileTrees;
import org.quorate.support.DurableFiles;

/** The little-endian counters in a state directory of Quorate or corosync. They must never decrease. */
public final class Counters {
    private Counters() {}

    /** Returns the value in a file; 0 if the file does not exist. */
    public static long read(Path file) throws IOException {
        if (!Files.isRegularFile(file)) {
            return 0;
        }
        try (var in = Files.newInputStream(file)) {
            return ByteBuffer.wrap(Arrays.copyOf(in.readNBytes(Long.BYTES), Long.BYTES))
                    .order(ByteOrder.LITTLE_ENDIAN)
                    .getLong();
        }
    }

    /** Writes a value of 8 bytes. */
    public static void write(Path file, long value) throws IOException {
        DurableFiles.write(
                file,
                ByteBuffer.allocate(Long.BYTES)
                        .order(ByteOrder.LITTLE_ENDIAN)
                        .putLong(value)
                        .array());
    }

    /** Returns the ids of the nodes that have stored a ring sequence number in a directory. */
    public static List<String> nodeIds(Path directory) throws IOException {
        return FileTrees.children(directory).stream()
                .map(file -> file.getFileName().toString())
                .filter(name -> name.matches("ringid_[0-9]+"))
                .map(name -> name.substring("ringid_".length()))
                .toList();
    }

    /** Copies the ring sequence numbers and the tracked expected votes, except where the target's value is higher. */
    public static void raise(Path source, Path target) throws IOException {
        for (var file : FileTrees.children(source)) {
            var name = file.getFileName().toString();
            if (name.matches("ringid_[0-9]+|ev_tracking") && read(file) > read(target.resolve(name))) {
                FileTrees.createPrivate(target);
                FileTrees.copy(file.toRealPath(), target.resolve(name));
            }
        }
    }
}
