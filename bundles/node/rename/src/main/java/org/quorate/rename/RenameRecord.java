package org.quorate.rename;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Optional;
import java.util.regex.Pattern;
import org.quorate.config.NodeEntry;
import org.quorate.spi.rename.NodeRename;
import org.quorate.support.Renaming;
import org.quorate.tree.TreeFile;
import org.quorate.tree.TreeSnapshot;

/**
 * A rename in progress. Its file has one line: {@code ID OLD NEW online|offline}.
 *
 * @param nodeId unsigned
 * @param wasOnline whether the node was a member when the rename began, so that its restart is awaited
 */
record RenameRecord(int nodeId, NodeRename names, boolean wasOnline, boolean committed) {
    private static final Pattern LINE = Pattern.compile(
            "(?<id>[0-9]{1,10}) (?<old>\\S+) (?<new>" + NodeEntry.NAME + ") (?<state>online|offline)\\s*");

    /** Returns the record; empty if there is none or it is invalid. */
    static Optional<RenameRecord> in(TreeSnapshot files) {
        return files.file(Renaming.COMMITTED)
                .or(() -> files.file(Renaming.PREPARED))
                .flatMap(RenameRecord::parse);
    }

    private static Optional<RenameRecord> parse(TreeFile file) {
        var line = LINE.matcher(new String(file.content(), UTF_8));
        return line.matches()
                ? Optional.of(new RenameRecord(
                        (int) Long.parseLong(line.group("id")),
                        new NodeRename(line.group("old"), line.group("new")),
                        line.group("state").equals("online"),
                        file.path().equals(Renaming.COMMITTED)))
                : Optional.empty();
    }

    byte[] bytes() {
        return "%s %s %s %s\n"
                .formatted(
                        Integer.toUnsignedString(nodeId),
                        names.oldName(),
                        names.newName(),
                        wasOnline ? "online" : "offline")
                .getBytes(UTF_8);
    }
}
