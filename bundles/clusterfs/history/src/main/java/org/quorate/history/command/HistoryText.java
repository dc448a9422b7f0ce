package org.quorate.history.command;

import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import org.quorate.history.Difference;
import org.quorate.history.EntryChange;
import org.quorate.history.Restored;
import org.quorate.history.Snapshot;
import org.quorate.history.TreeChange;
import org.quorate.spi.command.Table;

/** Formats the results of the history commands. */
final class HistoryText {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss", Locale.ROOT);

    /** The entries shown per change; JSON output has all of them. */
    private static final int MAX_ENTRIES = 10;

    private HistoryText() {}

    static String changes(List<TreeChange> changes) {
        var table = new Table("Version", "Time", "Node", "Change", "Size", "Path");
        for (var change : changes) {
            var by = change.reason().isEmpty() ? "" : "  (" + change.reason() + ")";
            var user = change.user().map(name -> "  by " + name).orElse("");
            for (var entry :
                    change.entries().subList(0, Math.min(change.entries().size(), MAX_ENTRIES))) {
                table.row(
                        Long.toString(change.version()),
                        time(change.timeSeconds()),
                        Integer.toUnsignedString(entry.nodeId()),
                        entry.kind().name().toLowerCase(Locale.ROOT),
                        entry.directory() ? "-" : Integer.toString(entry.size()),
                        path(entry) + Table.printable(user + by));
            }
            int more = change.entries().size() - MAX_ENTRIES;
            if (more > 0) {
                table.row(
                        Long.toString(change.version()),
                        "",
                        "",
                        "",
                        "",
                        "and " + more + " more; see 'quorate file diff'");
            }
        }
        return table.toString();
    }

    private static String path(EntryChange entry) {
        var path = Table.printable(entry.path()) + (entry.directory() ? "/" : "");
        return entry.from()
                .map(from -> path + "  from " + Table.printable(from))
                .orElse(path);
    }

    static String differences(List<Difference> differences) {
        var table = new Table("Change", "Before", "After", "Path");
        var lines = new StringBuilder();
        for (var difference : differences) {
            table.row(
                    difference.kind().name().toLowerCase(Locale.ROOT),
                    difference.directory() ? "-" : Integer.toString(difference.sizeBefore()),
                    difference.directory() ? "-" : Integer.toString(difference.sizeAfter()),
                    Table.printable(difference.path()) + (difference.directory() ? "/" : ""));
            difference.lines().stream()
                    .flatMap(String::lines)
                    .forEach(line -> lines.append(Table.printable(line.replace("\t", "    ")))
                            .append('\n'));
        }
        return table.toString() + lines;
    }

    static String snapshots(List<Snapshot> snapshots) {
        var table = new Table("Snapshot", "Version", "Replaced", "By version", "Entries that differ");
        for (var snapshot : snapshots) {
            table.row(
                    snapshot.name(),
                    Long.toString(snapshot.version()),
                    time(snapshot.timeSeconds()),
                    Long.toString(snapshot.replacedBy()),
                    Integer.toString(snapshot.entries()));
        }
        return table.toString();
    }

    static String restored(Restored restored) {
        var what = restored.path().isEmpty() ? "The cluster file system" : Table.printable(restored.path());
        if (restored.after() == restored.before()) {
            return what + " already matches version " + restored.version() + "; nothing was changed\n";
        }
        return what + " was restored to version " + restored.version() + ": " + restored.written() + " files written, "
                + restored.moved() + " moved back, " + restored.removed() + " entries removed, " + restored.made()
                + " directories created\nThe current version is " + restored.after() + "; to undo, restore version "
                + restored.before() + "\n";
    }

    private static String time(int seconds) {
        return TIME.format(
                Instant.ofEpochSecond(Integer.toUnsignedLong(seconds)).atZone(ZoneId.systemDefault()));
    }
}
