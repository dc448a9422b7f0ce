package org.quorate.storage.replication;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.DataInput;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.UTFDataFormatException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Objects;
import org.quorate.support.DurableFiles;

/** The blocks of one run, which reach the replicas only after all have arrived. Applying the file again is harmless. */
final class StagingFile implements Closeable {
    @FunctionalInterface
    interface Blocks {
        void accept(Block block) throws IOException;
    }

    private final Path path;
    private final DataOutputStream out;

    StagingFile(Path path) throws IOException {
        this.path = path;
        Files.deleteIfExists(path);
        Files.createFile(path, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        out = new DataOutputStream(new BufferedOutputStream(Files.newOutputStream(path)));
    }

    Path path() {
        return path;
    }

    boolean isEmpty() {
        return out.size() <= 1; // the end mark
    }

    void add(Block block) throws IOException {
        out.writeBoolean(true);
        block.write(out);
    }

    /** Ends the file and makes it durable. */
    void finish() throws IOException {
        out.writeBoolean(false);
        out.close();
        DurableFiles.sync(path);
        DurableFiles.sync(Objects.requireNonNull(path.getParent()));
    }

    static void replay(Path path, Blocks blocks) throws IOException {
        try (var in = new DataInputStream(new BufferedInputStream(Files.newInputStream(path)))) {
            while (more(in)) {
                blocks.accept(Block.read(in));
            }
            if (in.read() != -1) { // A damaged flag looks like the end.
                throw new Block.CorruptException();
            }
        } catch (EOFException | UTFDataFormatException _) {
            throw new Block.CorruptException();
        }
    }

    private static boolean more(DataInput in) throws IOException {
        int flag = in.readByte();
        if (flag != 0 && flag != 1) {
            throw new Block.CorruptException();
        }
        return flag == 1;
    }

    @Override
    public void close() throws IOException {
        out.close();
    }
}
