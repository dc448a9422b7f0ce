package org.quorate.cli.archive;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.GZIPOutputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.quorate.launcher.FileTrees;
import org.quorate.launcher.StartException;
import org.quorate.support.DurableFiles;

/** Writes a tar.gz file with mode 0600. The file appears only when it is complete and on disk. */
public final class TarWriter implements AutoCloseable {
    private static final int PERMISSION_BITS = 0777;
    private static final int OWNER_ONLY = 0600;

    private final Path target;
    private final Path partial;
    private final TarArchiveOutputStream tar;

    /** Starts an archive. */
    public TarWriter(Path target) throws IOException {
        this.target = target;
        partial = Files.createTempFile(FileTrees.parent(target), ".quorate-", ".partial");
        partial.toFile().deleteOnExit();
        tar = new TarArchiveOutputStream(
                new GZIPOutputStream(new BufferedOutputStream(Files.newOutputStream(partial))), "UTF-8");
        tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
        tar.setBigNumberMode(TarArchiveOutputStream.BIGNUMBER_POSIX);
        tar.setAddPaxHeadersForNonAsciiNames(true);
    }

    /** Refuses a path at which no new archive can be created. */
    public static void checkTarget(String program, Path target) throws StartException {
        if (Files.exists(target, NOFOLLOW_LINKS)) {
            throw StartException.usage(program + ": " + target + " already exists; give the name of a new file");
        }
        if (!Files.isDirectory(FileTrees.parent(target))) {
            throw StartException.usage(
                    program + ": directory " + FileTrees.parent(target) + " does not exist; create it first");
        }
    }

    /** Adds a file that only its owner can read. */
    public void add(String name, byte[] content) throws IOException {
        var entry = new TarArchiveEntry(name);
        entry.setMode(OWNER_ONLY);
        entry.setSize(content.length);
        tar.putArchiveEntry(entry);
        tar.write(content);
        tar.closeArchiveEntry();
    }

    /** Adds a file, or a directory without its contents, with its mode and modification time. */
    public void add(String name, Path source) throws IOException {
        boolean isDirectory = Files.isDirectory(source);
        var entry = new TarArchiveEntry(isDirectory ? name + "/" : name);
        entry.setMode((int) Files.getAttribute(source, "unix:mode") & PERMISSION_BITS);
        entry.setModTime(Files.getLastModifiedTime(source));
        entry.setSize(isDirectory ? 0 : Files.size(source));
        tar.putArchiveEntry(entry);
        if (!isDirectory) {
            Files.copy(source, tar);
        }
        tar.closeArchiveEntry();
    }

    /** Completes the archive and gives it its name. */
    public void commit() throws IOException {
        tar.close();
        DurableFiles.sync(partial);
        Files.move(partial, target);
        DurableFiles.sync(FileTrees.parent(target));
    }

    /** Deletes the archive unless it was committed. */
    @Override
    public void close() throws IOException {
        if (Files.deleteIfExists(partial)) {
            tar.close();
        }
    }
}
