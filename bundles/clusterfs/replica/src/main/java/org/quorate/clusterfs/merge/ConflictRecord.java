package org.quorate.clusterfs.merge;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import org.quorate.clusterfs.merge.Conflict.Reason;
import org.quorate.clusterfs.merge.Merge.Edit;
import org.quorate.clusterfs.tree.Names;
import org.quorate.clusterfs.tree.Tree;

/**
 * The snapshot of a merge's conflicts. It is a directory of the cluster file system, so that every node reports it and
 * it survives restarts; deleting the directory acknowledges the conflicts.
 *
 * <pre>
 * priv/merge-conflicts/ID/report            comment lines, then one line for each conflict: path, tab, reason
 * priv/merge-conflicts/ID/files/PATH        the losing side's file
 * priv/merge-conflicts/ID/overwritten/PATH  a file that the merge itself replaced
 * </pre>
 */
public final class ConflictRecord {
    /** The parent of all records. */
    public static final String DIRECTORY = "priv/merge-conflicts";

    /** The name of the list of conflicts in a record. */
    public static final String REPORT = "report";

    /** Leaves room below the file size limit for the last line. */
    private static final int MAX_REPORT_CHARACTERS = Tree.MAX_FILE_BYTES / 4;

    private ConflictRecord() {}

    /** Returns the directory of a merge's record. */
    public static String path(String id) {
        return DIRECTORY + "/" + id;
    }

    /** Returns the edits that create or complete the record in a tree. */
    public static List<Edit> edits(Merge merge, int node, Tree tree) {
        var root = path(merge.id());
        var contents = new TreeMap<String, Content>();
        for (var conflict : merge.conflicts()) {
            if (conflict.kept().isFile()) {
                contents.put(root + "/" + copyOf(conflict), conflict.kept());
            }
        }
        contents.put(root + "/" + REPORT, Content.file(Names.encode(report(merge, node))));
        for (var path : List.copyOf(contents.keySet())) {
            for (int slash = path.indexOf('/'); slash >= 0; slash = path.indexOf('/', slash + 1)) {
                contents.putIfAbsent(path.substring(0, slash), Content.DIRECTORY);
            }
        }
        var edits = new ArrayList<Edit>();
        contents.forEach((path, content) -> edits.add(new Edit(path, Fingerprint.of(tree.find(path)), content)));
        // Never replace an operator's file that is in the way of a directory.
        edits.removeIf(edit -> edit.wanted().isDirectory() && !edit.expected().equals(Fingerprint.ABSENT));
        return edits;
    }

    private static String copyOf(Conflict conflict) {
        return (conflict.reason() == Reason.OVERWRITTEN ? "overwritten/" : "files/") + conflict.path();
    }

    private static String report(Merge merge, int node) {
        boolean hasFiles =
                merge.conflicts().stream().anyMatch(conflict -> conflict.kept().isFile());
        var text = new StringBuilder()
                .append("# Changes that could not be merged. Node ")
                .append(Integer.toUnsignedString(node))
                .append(" was on the losing side; its files are in ")
                .append(hasFiles ? "files/.\n" : "its snapshots; see 'quorate file snapshots'.\n")
                .append("# Copy what you need into place, then run: quorate file acknowledge ")
                .append(merge.id())
                .append('\n');
        var sorted = new ArrayList<>(merge.conflicts());
        sorted.sort(Comparator.comparing(Conflict::path));
        for (int i = 0; i < sorted.size(); i++) {
            if (text.length() > MAX_REPORT_CHARACTERS) {
                return text.append("# and ")
                        .append(sorted.size() - i)
                        .append(" more; see files/\n")
                        .toString();
            }
            var conflict = sorted.get(i);
            text.append('/').append(printable(conflict.path())).append('\t');
            text.append(conflict.reason().text()).append('\n');
        }
        return text.toString();
    }

    private static String printable(String path) {
        var text = new StringBuilder();
        path.chars().forEach(c -> text.append(Character.isISOControl(c) ? "\\x%02x".formatted(c) : (char) c));
        return text.toString();
    }

    /** Returns the conflicts that the text of a report lists, each as {@code /PATH: REASON}. */
    public static List<String> conflicts(byte[] report) {
        return Names.decode(report)
                .lines()
                .filter(line -> line.startsWith("/"))
                .map(line -> line.replace("\t", ": "))
                .toList();
    }
}
