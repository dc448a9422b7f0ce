package org.quorate.tools.bench;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;

/** Changes a file as Proxmox VE does. The operation {@code update} of {@code fsbench} takes the same steps. */
final class Update {
    static final int BYTES = 700;

    private static final String LOCKS = "priv/lock";
    private static final String TEMPORARY = ".tmp." + ProcessHandle.current().pid();

    private Update() {}

    /** Creates the directory of the locks. */
    static void prepare(Path mount) throws IOException {
        Files.createDirectories(mount.resolve(LOCKS));
    }

    /**
     * Takes the file's lock, replaces the file and releases the lock.
     *
     * @param name distinguishes the files and locks of different writers
     * @param serial selects the content, so that consecutive updates differ
     * @throws IOException also if the lock is held
     */
    static void perform(Path mount, String name, int serial) throws IOException {
        byte[] content = new byte[BYTES];
        Arrays.fill(content, (byte) ('a' + serial % 26));
        Path lock = mount.resolve(LOCKS).resolve("file-" + FilesPart.DIRECTORY + name);
        Files.createDirectory(lock);
        replace(mount, name, content, BYTES);
        Files.delete(lock);
    }

    /** Writes a temporary file with one call per piece, and renames it. Takes no lock. */
    static void replace(Path mount, String name, byte[] content, int pieceBytes) throws IOException {
        Path file = mount.resolve(FilesPart.DIRECTORY + name + ".cfg");
        Path temporary = file.resolveSibling(file.getFileName() + TEMPORARY);
        try (var channel = FileChannel.open(temporary, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
            int offset = 0;
            while (offset < content.length) {
                offset +=
                        channel.write(ByteBuffer.wrap(content, offset, Math.min(pieceBytes, content.length - offset)));
            }
        }
        Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
    }
}
