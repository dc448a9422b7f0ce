package org.quorate.integration.site;

import java.util.List;
import java.util.regex.Pattern;

/**
 * The state of {@code src/test/c/block_writer.c} since its start.
 *
 * @param found the number of the last write that was on the disks at the start; less than an earlier {@code writes} means data loss
 * @param writes the number of the last acknowledged write
 * @param scans how often all blocks have been verified
 * @param errors the number of bad blocks and failed calls
 * @param messages describes the first errors
 */
public record WriterStatus(long found, long writes, long scans, long errors, List<String> messages) {
    /** Prints the text for {@link #parse}, if the writer was started with these two files. */
    static final String COMMAND = "cat /run/writer; head -n 20 /run/writer.log";

    private static final Pattern STATUS = Pattern.compile("found=(\\d+) writes=(\\d+) scans=(\\d+) errors=(\\d+)\n");

    static WriterStatus parse(String text) {
        var status = STATUS.matcher(text);
        if (!status.lookingAt()) {
            throw new IllegalStateException("the writer has no status: " + text);
        }
        return new WriterStatus(
                Long.parseLong(status.group(1)),
                Long.parseLong(status.group(2)),
                Long.parseLong(status.group(3)),
                Long.parseLong(status.group(4)),
                text.lines().skip(1).toList());
    }
}
