package org.quorate.clusterfs.operations;

import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import org.osgi.service.component.annotations.Component;
import org.quorate.spi.command.ResultRenderer;
import org.quorate.spi.command.Table;
import org.quorate.tree.MergeConflicts.Unacknowledged;
import org.quorate.tree.TreeEntry;
import org.quorate.tree.TreeLock;
import org.quorate.tree.TreeStatus;

/** Renders the results of the file commands. */
@Component
public final class TreeRenderer implements ResultRenderer {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss", Locale.ROOT);

    @Override
    public Optional<String> render(Object result) {
        return switch (result) {
            case TreeReport report -> Optional.of(tree(report));
            case TreeStatus status -> render(TreeReport.of(status, List.of(), "", false));
            case TreeEntry entry -> render(List.of(entry));
            case FileReplies.Saved saved -> Optional.of(problems(saved.verdict()));
            case FileReplies.Verdict verdict when !verdict.checked() -> Optional.of("no check covers this path\n");
            case FileReplies.Verdict verdict -> Optional.of(verdict.total() == 0 ? "no problems\n" : problems(verdict));
            default ->
                ResultRenderer.listOf(TreeEntry.class, result)
                        .map(TreeRenderer::entries)
                        .or(() -> ResultRenderer.listOf(TreeLock.class, result).map(TreeRenderer::locks))
                        .or(() -> ResultRenderer.listOf(Unacknowledged.class, result)
                                .map(TreeRenderer::conflicts));
        };
    }

    private static String problems(FileReplies.Verdict verdict) {
        int omitted = verdict.total() - verdict.problems().size();
        return verdict.problems().stream()
                .map(problem ->
                        problem.line().map(line -> "line " + line + ": ").orElse("") + problem.severity() + ": "
                                + Table.printable(problem.message()) + "\n")
                .collect(Collectors.joining("", "", omitted > 0 ? omitted + " more problems are not shown\n" : ""));
    }

    private static String entries(List<TreeEntry> entries) {
        var table = new Table("Mode", "Size", "Version", "Changed", "Name");
        for (TreeEntry entry : entries) {
            table.row(
                    mode(entry),
                    Integer.toString(entry.size()),
                    Long.toString(entry.version()),
                    TIME.format(Instant.ofEpochSecond(Integer.toUnsignedLong(entry.mtimeSeconds()))
                            .atZone(ZoneId.systemDefault())),
                    entry.name().isEmpty() ? "/" : entry.name());
        }
        return table.toString();
    }

    private static String mode(TreeEntry entry) {
        char kind = switch (entry.kind()) {
            case DIRECTORY -> 'd';
            case FILE -> '-';
            case LINK -> 'l';
        };
        var text = new StringBuilder().append(kind);
        for (int bit = 8; bit >= 0; bit--) {
            text.append((entry.mode() >> bit & 1) == 1 ? "xwr".charAt(bit % 3) : '-');
        }
        return text.toString();
    }

    private static String tree(TreeReport status) {
        var text = new StringBuilder();
        line(text, "Phase:", status.phase());
        line(text, "Version:", Long.toString(status.version()));
        line(text, "Entries:", status.entries() + " of " + status.maxEntries());
        line(text, "Bytes:", status.bytes() + " of " + status.maxBytes());
        line(text, "Writable:", writable(status));
        line(
                text,
                "Members:",
                status.members().stream().map(Integer::toUnsignedString).collect(Collectors.joining(" ")));
        line(text, "Checksum:", status.checksum());
        if (!status.acknowledgement().isEmpty()) {
            line(text, "Acknowledged:", "when " + status.acknowledgement());
        }
        status.problems().forEach(problem -> line(text, "Problem:", problem.node() + ": " + problem.message()));
        return text.toString();
    }

    private static String writable(TreeReport status) {
        if (status.writable()) {
            return "yes";
        }
        if (!status.quorate()) {
            return "no, not quorate";
        }
        return status.problems().isEmpty() ? "no, see Phase" : "no, see Problem";
    }

    private static void line(StringBuilder text, String label, String value) {
        text.append(String.format(Locale.ROOT, "%-17s %s%n", label, value));
    }

    private static String locks(List<TreeLock> locks) {
        var table = new Table("Lock", "Holder", "Age", "State");
        for (TreeLock lock : locks) {
            table.row(
                    Table.printable(lock.name()),
                    "node " + Integer.toUnsignedString(lock.holder()),
                    lock.age().toSeconds() + " s",
                    lock.expired() ? "expired" : "held");
        }
        return table.toString();
    }

    private static String conflicts(List<Unacknowledged> merges) {
        var text = new StringBuilder();
        for (var merge : merges) {
            text.append("Merge ").append(merge.id());
            text.append(" (the files that are not in effect are in ")
                    .append(merge.directory())
                    .append("):\n");
            merge.conflicts()
                    .forEach(conflict -> text.append("  ").append(conflict).append('\n'));
        }
        return text.toString();
    }
}
