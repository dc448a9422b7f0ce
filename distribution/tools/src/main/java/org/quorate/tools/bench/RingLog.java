package org.quorate.tools.bench;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.quorate.input.IoErrors;
import org.quorate.launcher.StartException;

/** Follows the membership of a node in its log, which costs the node nothing. Ignores earlier lines. Thread-safe. */
final class RingLog {
    private static final Pattern QUORATE = Pattern.compile(" ring \\S+: members \\[([0-9, ]+)]");
    private static final Pattern COROSYNC_RING = Pattern.compile("A new membership \\S+ was formed");
    private static final Pattern COROSYNC_MEMBERS = Pattern.compile("] Members\\[(\\d+)]");

    private final Path file;
    private long position;
    private int count;
    private int members;

    /** Begins at the current end of the log of Quorate or corosync. The file need not exist yet. */
    RingLog(Path file) {
        this.file = file;
        this.position = file.toFile().length();
    }

    /** Returns the number of rings that the node has installed. */
    synchronized int count() throws StartException {
        read();
        return count;
    }

    /** Returns the size of the latest ring; 0 before the first. */
    synchronized int members() throws StartException {
        read();
        return members;
    }

    private void read() throws StartException {
        long length = file.toFile().length();
        if (length < position) {
            position = 0; // The log was rotated.
        }
        if (length == position) {
            return;
        }
        try (var in = Files.newInputStream(file)) {
            in.skipNBytes(position);
            String text = new String(in.readAllBytes(), StandardCharsets.ISO_8859_1);
            int complete = text.lastIndexOf('\n') + 1;
            text.substring(0, complete).lines().forEach(this::parse);
            position += complete;
        } catch (IOException e) {
            throw StartException.environment(file + ": " + IoErrors.describe(e));
        }
    }

    private void parse(String line) {
        var quorate = QUORATE.matcher(line);
        var corosync = COROSYNC_MEMBERS.matcher(line);
        if (quorate.find()) {
            count++;
            members = quorate.group(1).split(",").length;
        } else if (corosync.find()) {
            members = Integer.parseInt(corosync.group(1));
        } else if (COROSYNC_RING.matcher(line).find()) {
            count++;
        }
    }
}
