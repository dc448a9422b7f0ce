package org.quorate.clusterfs.operations;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import org.quorate.pve.edit.LineProblem;
import org.quorate.pve.formats.Digest;
import org.quorate.spi.command.CommandResult;
import org.quorate.spi.operation.Inline;
import org.quorate.spi.operation.Reply;

/** The replies about files. */
public final class FileReplies {
    private FileReplies() {}

    /**
     * A file, directory or link.
     *
     * @param generated whether the node generates the entry, which is then neither replicated nor writable
     * @param guard why these routes do not change the entry
     */
    public record Item(
            String name,
            String type,
            int size,
            long mtime,
            boolean generated,
            Optional<String> target,
            Optional<String> guard)
            implements Reply {}

    /** An entry, with its children if it is a directory. */
    public record Listing(@Inline Item item, List<Item> children) implements Reply {}

    /**
     * The content of a file.
     *
     * @param encoding {@code utf-8}, or {@code base64} unless the file is UTF-8 text
     */
    public record Content(String content, String encoding, int size, String digest) implements Reply {
        static Content of(byte[] bytes) {
            var text = new String(bytes, UTF_8);
            return text.indexOf('\0') < 0 && Arrays.equals(text.getBytes(UTF_8), bytes)
                    ? new Content(text, "utf-8", bytes.length, Digest.of(bytes))
                    : new Content(Base64.getEncoder().encodeToString(bytes), "base64", bytes.length, Digest.of(bytes));
        }
    }

    /**
     * The result of a validation.
     *
     * @param checked whether any check covers the path
     * @param problems the first ones, errors before warnings
     * @param total the number of all problems
     */
    public record Verdict(boolean checked, List<LineProblem> problems, int total) implements Reply, CommandResult {
        @Override
        public int exitCode() {
            return problems.stream().anyMatch(LineProblem::isError) ? FAILED : OK;
        }
    }

    /** The digest of the saved content, and its problems. */
    public record Saved(String digest, @Inline Verdict verdict) implements Reply {}
}
