package org.quorate.shell.result;

import java.util.List;
import org.quorate.tree.MergeConflicts.Unacknowledged;

/** The text of {@code tree:conflicts}. */
final class MergeText {
    private MergeText() {}

    static String conflicts(List<Unacknowledged> merges) {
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
