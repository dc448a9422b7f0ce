package org.quorate.history.service;

import com.github.difflib.algorithm.Change;
import com.github.difflib.algorithm.DiffAlgorithmListener;
import com.github.difflib.algorithm.myers.MyersDiff;
import com.github.difflib.patch.DeltaType;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Compares two texts with java-diff-utils and prints hunks as {@code diff -u} does; the library's own formatter writes empty
 * and one-line ranges differently. If the texts have little in common, everything between their common prefix and suffix is
 * replaced as a whole: the result is correct, but not minimal.
 */
final class LineDiff {
    private static final int CONTEXT = 3;

    /** Maximum number of deleted plus inserted lines in a minimal diff. Time and memory grow with its square. */
    private static final int MAX_EDITS = 1000;

    private LineDiff() {}

    /** Returns the lines of all hunks; none if the contents are equal or either is not text. */
    static List<String> of(byte[] before, byte[] after) {
        try {
            return hunks(lines(before), lines(after));
        } catch (CharacterCodingException e) {
            return List.of();
        }
    }

    /** Text after the last newline is a separate line, marked as {@code diff} marks it. */
    private static List<String> lines(byte[] content) throws CharacterCodingException {
        var text = StandardCharsets.UTF_8
                .newDecoder()
                .decode(ByteBuffer.wrap(content))
                .toString();
        if (text.indexOf(0) >= 0) {
            throw new CharacterCodingException();
        }
        var lines = new ArrayList<>(List.of(text.split("\n", -1)));
        var rest = lines.removeLast();
        if (!rest.isEmpty()) {
            lines.add(rest + "\n\\ No newline at end of file");
        }
        return lines;
    }

    /** Returns the changed ranges in ascending order. */
    private static List<Change> changes(List<String> before, List<String> after) {
        int common = Math.min(before.size(), after.size());
        int prefix = 0;
        while (prefix < common && before.get(prefix).equals(after.get(prefix))) {
            prefix++;
        }
        int suffix = 0;
        while (prefix + suffix < common
                && before.reversed().get(suffix).equals(after.reversed().get(suffix))) {
            suffix++;
        }
        int from = prefix;
        int endBefore = before.size() - suffix;
        int endAfter = after.size() - suffix;
        try {
            return new MyersDiff<String>()
                            .computeDiff(
                                    before.subList(from, endBefore), after.subList(from, endAfter), new EditLimit())
                            .stream()
                            .map(change -> new Change(
                                    change.deltaType,
                                    from + change.startOriginal,
                                    from + change.endOriginal,
                                    from + change.startRevised,
                                    from + change.endRevised))
                            .sorted(Comparator.comparingInt(change -> change.startOriginal))
                            .toList();
        } catch (TooManyEditsException e) {
            return List.of(new Change(DeltaType.CHANGE, from, endBefore, from, endAfter));
        }
    }

    private static List<String> hunks(List<String> before, List<String> after) {
        var changes = changes(before, after);
        var output = new ArrayList<String>();
        int first = 0;
        for (int next = 1; next <= changes.size(); next++) {
            if (next == changes.size()
                    || changes.get(next).startOriginal - changes.get(next - 1).endOriginal >= 2 * CONTEXT) {
                addHunk(output, changes.subList(first, next), before, after);
                first = next;
            }
        }
        return output;
    }

    private static void addHunk(List<String> output, List<Change> changes, List<String> before, List<String> after) {
        var first = changes.getFirst();
        var last = changes.getLast();
        int leading = Math.min(CONTEXT, first.startOriginal);
        int trailing = Math.min(CONTEXT, before.size() - last.endOriginal);
        int at = first.startOriginal - leading;
        output.add("@@ -" + range(at, last.endOriginal + trailing) + " +"
                + range(first.startRevised - leading, last.endRevised + trailing) + " @@");
        for (var change : changes) {
            before.subList(at, change.startOriginal).forEach(line -> output.add(" " + line));
            before.subList(change.startOriginal, change.endOriginal).forEach(line -> output.add("-" + line));
            after.subList(change.startRevised, change.endRevised).forEach(line -> output.add("+" + line));
            at = change.endOriginal;
        }
        before.subList(at, at + trailing).forEach(line -> output.add(" " + line));
    }

    /** Lines count from 1; an empty range is named by the line before it. */
    private static String range(int from, int to) {
        int first = to > from ? from + 1 : from;
        return to - from == 1 ? Integer.toString(first) : first + "," + (to - from);
    }

    /** Aborts the search at {@link #MAX_EDITS}; the library has no limit of its own. */
    private static final class EditLimit implements DiffAlgorithmListener {
        @Override
        public void diffStart() {}

        @Override
        public void diffStep(int edits, int max) {
            if (edits > MAX_EDITS) {
                throw new TooManyEditsException();
            }
        }

        @Override
        public void diffEnd() {}
    }

    private static final class TooManyEditsException extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }
}
