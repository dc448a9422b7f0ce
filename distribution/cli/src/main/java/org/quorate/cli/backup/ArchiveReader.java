package org.quorate.cli.backup;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.TreeSet;
import java.util.zip.GZIPInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;
import org.quorate.launcher.FileTrees;

/** Extracts a backup into an empty directory, and verifies it against its manifest. */
final class ArchiveReader {
    private static final int MAX_MANIFEST_BYTES = 16 << 20;
    private static final int CHUNK_BYTES = 64 << 10;
    private static final int PERMISSION_BITS = 0777;
    private static final int OWNER_READ = 0400;
    private static final int OWNER_ALL = 0700;

    private ArchiveReader() {}

    /** A read from the archive. Its failure means damage, unlike that of a write to the directory. */
    private interface Read<T> {
        T get() throws IOException;
    }

    private static <T> T read(Read<T> read) throws BadArchiveException {
        try {
            return read.get();
        } catch (IOException | IllegalArgumentException e) {
            throw BadArchiveException.damaged(e.getMessage() == null ? "it ends too early" : e.getMessage());
        }
    }

    static Manifest extract(Path archive, Path directory) throws IOException, BadArchiveException {
        try (var file = new BufferedInputStream(Files.newInputStream(archive));
                var gzip = read(() -> new GZIPInputStream(file));
                var tar = new TarArchiveInputStream(gzip, "UTF-8")) {
            if (!read(() -> tar.getNextEntry() instanceof TarArchiveEntry first
                    && first.getName().equals(Manifest.NAME))) {
                throw BadArchiveException.damaged("it does not begin with " + Manifest.NAME);
            }
            var manifest = Manifest.parse(read(() -> tar.readNBytes(MAX_MANIFEST_BYTES)));
            var missing = new TreeSet<>(manifest.files().keySet());
            while (read(() -> tar.getNextEntry() != null)) {
                var entry = tar.getCurrentEntry();
                var target = directory.resolve(checkedName(entry));
                if (entry.isDirectory()) {
                    FileTrees.createPrivate(target);
                    Files.setAttribute(target, "unix:mode", entry.getMode() & PERMISSION_BITS | OWNER_ALL);
                    continue;
                }
                var expected = manifest.files().get(entry.getName());
                if (expected == null || !missing.remove(entry.getName())) {
                    throw BadArchiveException.damaged(entry.getName() + " is not in the manifest, or occurs twice");
                }
                if (entry.getSize() != expected.bytes() || !expected.equals(write(tar, entry, target))) {
                    throw BadArchiveException.damaged(entry.getName() + " does not match its digest");
                }
            }
            read(() -> gzip.transferTo(OutputStream.nullOutputStream())); // verifies gzip's checksum
            if (!missing.isEmpty()) {
                throw BadArchiveException.damaged(missing.first() + " is missing");
            }
            return manifest;
        }
    }

    private static String checkedName(TarArchiveEntry entry) throws BadArchiveException {
        var name = entry.getName();
        var parts = Arrays.asList(name.split("/"));
        if (parts.isEmpty()
                || !Snapshot.DIRECTORIES.contains(parts.getFirst())
                || (parts.size() == 1 && !entry.isDirectory())
                || parts.stream().anyMatch(part -> part.matches("\\.{0,2}") || part.contains("\0"))) {
            throw BadArchiveException.damaged(
                    name + " is outside the directories " + Snapshot.DIRECTORIES + " of a home");
        }
        if (entry.getLinkFlag() != TarConstants.LF_NORMAL && entry.getLinkFlag() != TarConstants.LF_DIR) {
            throw BadArchiveException.damaged(name + " is a link or a special file");
        }
        return name;
    }

    private static Manifest.Content write(InputStream content, TarArchiveEntry entry, Path target)
            throws IOException, BadArchiveException {
        FileTrees.createPrivate(FileTrees.parent(target));
        try (var out = Files.newOutputStream(target)) {
            for (byte[] chunk; (chunk = read(() -> content.readNBytes(CHUNK_BYTES))).length > 0; ) {
                out.write(chunk);
            }
        }
        Files.setAttribute(target, "unix:mode", entry.getMode() & PERMISSION_BITS | OWNER_READ);
        Files.setLastModifiedTime(target, entry.getLastModifiedTime());
        return Manifest.Content.of(target);
    }
}
