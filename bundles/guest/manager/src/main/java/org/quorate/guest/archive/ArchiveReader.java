package org.quorate.guest.archive;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;
import org.quorate.support.Sha256;

/** Reads and verifies the entries that {@link ArchiveWriter} has written. */
public final class ArchiveReader implements Closeable {
    /** The maximum size of a file in the cluster file system. */
    private static final int MAX_TEXT_BYTES = 1 << 20;

    /** Consumes an entry, and leaves the stream open. */
    @FunctionalInterface
    public interface Sink {
        void readFrom(InputStream in) throws IOException, InterruptedException;
    }

    /** The archive may be intact, but a later release has written it. */
    public static final class NewerFormatException extends IOException {
        private static final long serialVersionUID = 1;

        NewerFormatException() {
            super("it has an unknown format version; upgrade this node");
        }
    }

    private final ZipFile zip;
    private final Map<String, String> sums = new LinkedHashMap<>();

    /** Opens an archive, and checks its format and that each entry has a digest. */
    public ArchiveReader(Path file) throws IOException {
        try {
            zip = new ZipFile(file.toFile());
        } catch (ZipException e) {
            throw new IOException("it is truncated, or not a .qva archive; archives of Proxmox VE need Proxmox VE", e);
        }
        try {
            new String(unverified(ArchiveWriter.SUMS_ENTRY), UTF_8)
                    .lines()
                    .map(line -> line.split(" {2}", 2))
                    .forEach(fields -> sums.put(fields[fields.length - 1], fields[0]));
            // With its checksum, so that damage is not mistaken for a later release.
            var format = unverified(ArchiveWriter.FORMAT_ENTRY);
            verify(ArchiveWriter.FORMAT_ENTRY, Sha256.hex(format));
            if (!new String(format, UTF_8).equals(ArchiveWriter.FORMAT)) {
                throw new NewerFormatException();
            }
            if (zip.size() != sums.size() + 1 || sums.keySet().stream().anyMatch(name -> zip.getEntry(name) == null)) {
                throw damaged(ArchiveWriter.SUMS_ENTRY, "does not list exactly the other entries");
            }
        } catch (IOException e) {
            zip.close();
            throw e;
        }
    }

    /** Lists the entries that have a checksum. */
    public List<String> entries() {
        return List.copyOf(sums.keySet());
    }

    /** Returns whether an entry exists. */
    public boolean has(String name) {
        return sums.containsKey(name);
    }

    /** Returns a verified entry of up to 1 MiB; empty if it does not exist. */
    public byte[] bytes(String name) throws IOException {
        if (!has(name)) {
            return new byte[0];
        }
        var content = unverified(name);
        verify(name, Sha256.hex(content));
        return content;
    }

    /** Passes an entry to a sink, and then verifies it. After a failure, the caller discards what the sink has received. */
    public void read(String name, Sink sink) throws IOException, InterruptedException {
        var digest = Sha256.create();
        try (var in = new DigestInputStream(open(name), digest)) {
            sink.readFrom(in);
            in.transferTo(OutputStream.nullOutputStream());
        } catch (ZipException | EOFException _) {
            throw damaged(name, "cannot be decoded");
        }
        verify(name, HexFormat.of().formatHex(digest.digest()));
    }

    private void verify(String name, String sum) throws IOException {
        if (!sum.equals(sums.get(name))) {
            throw damaged(name, "does not match its checksum");
        }
    }

    private byte[] unverified(String name) throws IOException {
        try (var in = open(name)) {
            var content = in.readNBytes(MAX_TEXT_BYTES + 1);
            if (content.length > MAX_TEXT_BYTES) {
                throw damaged(name, "is larger than 1 MiB");
            }
            return content;
        } catch (ZipException | EOFException _) {
            throw damaged(name, "cannot be decoded");
        }
    }

    private InputStream open(String name) throws IOException {
        var entry = zip.getEntry(name);
        if (entry == null) {
            throw damaged(name, "is missing");
        }
        return zip.getInputStream(entry);
    }

    static IOException damaged(String part, String problem) {
        return new IOException("the archive is damaged: " + part + " " + problem + "; use another copy");
    }

    @Override
    public void close() throws IOException {
        zip.close();
    }
}
