package org.quorate.storage.driver;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.EOFException;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;
import org.quorate.support.DurableFiles;

/** An archive of {@code vzdump}, and the files alongside it that hold its attributes. Blocks on a dead mount. */
public record ArchiveFile(Path path) {
    /** The maximum size of the notes, in bytes. */
    public static final int MAX_NOTES_BYTES = 16 << 10;

    private static final String PROTECTED = ".protected";
    private static final String DAMAGED = ".damaged";
    private static final String NOTES = ".notes";

    /** The entry that a {@code .qva} file receives last. */
    private static final String LAST_ENTRY = "SHA256SUMS";

    /** Returns true also if the marker cannot be examined. */
    public boolean isProtected() {
        return has(PROTECTED);
    }

    /** Returns whether the last verification has failed, or its marker cannot be examined. */
    public boolean isDamaged() {
        return has(DAMAGED);
    }

    /**
     * Returns whether a {@code .qva} file exists, is complete, and has not failed a verification. Reads only the end of the file.
     *
     * @throws IOException if the file cannot be read, which says nothing about its content
     */
    public boolean isGood() throws IOException {
        try (var zip = new ZipFile(path.toFile())) {
            return zip.getEntry(LAST_ENTRY) != null && !isDamaged();
        } catch (ZipException | EOFException | NoSuchFileException _) {
            return false;
        } catch (FileNotFoundException e) {
            if (Files.notExists(path)) {
                return false; // Another node has just removed it.
            }
            throw e;
        }
    }

    /** Creates or deletes the marker that Proxmox VE uses too. */
    public void setProtected(boolean protect) throws IOException {
        replace(PROTECTED, Optional.of("").filter(_ -> protect));
    }

    /** Returns empty if there are none, or if they cannot be read. */
    public Optional<String> notes() {
        try (var in = Files.newInputStream(sibling(NOTES), LinkOption.NOFOLLOW_LINKS)) {
            return Optional.of(new String(in.readNBytes(MAX_NOTES_BYTES), UTF_8));
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    /** An empty text removes the notes. */
    public void setNotes(String notes) throws IOException {
        replace(NOTES, Optional.of(notes).filter(text -> !text.isEmpty()));
    }

    /** Deletes the attributes of an archive that has been deleted. In the other order, a crash would let a damaged archive count as good. */
    public void deleteAttributes() throws IOException {
        for (var suffix : List.of(DAMAGED, NOTES)) {
            Files.deleteIfExists(sibling(suffix));
        }
    }

    private void replace(String suffix, Optional<String> content) throws IOException {
        if (content.isPresent()) {
            DurableFiles.write(
                    sibling(suffix), DurableFiles.PRIVATE, content.get().getBytes(UTF_8));
        } else {
            DurableFiles.delete(sibling(suffix));
        }
    }

    private boolean has(String suffix) {
        return !Files.notExists(sibling(suffix), LinkOption.NOFOLLOW_LINKS);
    }

    private Path sibling(String suffix) {
        return Path.of(path + suffix);
    }
}
