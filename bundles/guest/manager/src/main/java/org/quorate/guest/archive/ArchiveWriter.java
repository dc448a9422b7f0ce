package org.quorate.guest.archive;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.security.DigestOutputStream;
import java.util.HexFormat;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.quorate.support.Sha256;

/** Writes a ZIP file whose first entry states the format, and whose last entry has the SHA-256 digests of all others. */
public final class ArchiveWriter implements Closeable {
    static final String FORMAT_ENTRY = "FORMAT";
    static final String FORMAT = "quorate-guest-archive 1\n";
    static final String SUMS_ENTRY = "SHA256SUMS";

    /** Produces an entry, and leaves the stream open. */
    @FunctionalInterface
    public interface Content {
        void writeTo(OutputStream out) throws IOException, InterruptedException;
    }

    private final ZipOutputStream zip;
    private final StringBuilder sums = new StringBuilder();

    /** Takes over a stream. */
    public ArchiveWriter(OutputStream out, boolean compress) throws IOException, InterruptedException {
        zip = new ZipOutputStream(new BufferedOutputStream(out, 1 << 20));
        zip.setLevel(compress ? Deflater.BEST_SPEED : Deflater.NO_COMPRESSION);
        add(FORMAT_ENTRY, entry -> entry.write(FORMAT.getBytes(UTF_8)));
    }

    /** Appends an entry. */
    public void add(String name, Content content) throws IOException, InterruptedException {
        var digest = Sha256.create();
        zip.putNextEntry(new ZipEntry(name));
        content.writeTo(new DigestOutputStream(zip, digest));
        sums.append(HexFormat.of().formatHex(digest.digest()))
                .append("  ")
                .append(name)
                .append('\n');
    }

    /** Appends the digests. An archive without them cannot be restored. */
    public void finish() throws IOException {
        zip.putNextEntry(new ZipEntry(SUMS_ENTRY));
        zip.write(sums.toString().getBytes(UTF_8));
    }

    @Override
    public void close() throws IOException {
        zip.close();
    }
}
