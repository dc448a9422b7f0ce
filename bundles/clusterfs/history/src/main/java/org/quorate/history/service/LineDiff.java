package org.quorate.history.service;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * Two texts as {@code diff -u} compares them, after Myers, "An O(ND) Difference Algorithm and Its Variations" (Algorithmica
 * 1, 1986). Where they have little in common the middle is replaced as a whole: the answer is right, and not the shortest.
 */
final class LineDiff {
    private static final int CONTEXT = 3;

    /** Most lines that are taken out and put in, together. The way there is kept, which takes the square of it. */
    private static final int MAX_EDITS = 1000;

    private final List<String> before;
    private final List<String> after;

    /** For each line of both: whether the other text has it, too. */
    private final boolean[] keptBefore;

    private final boolean[] keptAfter;

    private LineDiff(List<String> before, List<String> after) {
        this.before = before;
        this.after = after;
        keptBefore = new boolean[before.size()];
        keptAfter = new boolean[after.size()];
    }

    /** Hunks; none if the contents are the same, or one of them is no text. */
    static List<String> of(byte[] before, byte[] after) {
        try {
            var diff = new LineDiff(lines(before), lines(after));
            diff.match();
            return diff.hunks();
        } catch (CharacterCodingException e) {
            return List.of();
        }
    }

    /** What follows the last newline is a line of its own, marked as {@code diff} marks it. */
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

    private void match() {
        int from = 0;
        int lastBefore = before.size();
        int lastAfter = after.size();
        while (from < lastBefore && from < lastAfter && before.get(from).equals(after.get(from))) {
            keep(from, from++);
        }
        while (lastBefore > from
                && lastAfter > from
                && before.get(lastBefore - 1).equals(after.get(lastAfter - 1))) {
            keep(--lastBefore, --lastAfter);
        }
        shortest(from, lastBefore, lastAfter);
    }

    private void keep(int x, int y) {
        keptBefore[x] = true;
        keptAfter[y] = true;
    }

    /** Finds how far each diagonal k = x - y is reached with d edits, and walks back from the end. */
    private void shortest(int from, int lastBefore, int lastAfter) {
        int width = lastBefore - from;
        int height = lastAfter - from;
        int most = Math.min(width + height, MAX_EDITS);
        var ways = new ArrayList<int[]>();
        int[] reached = new int[2 * most + 3];
        for (int d = 0; d <= most; d++) {
            ways.add(reached.clone());
            for (int k = -d; k <= d; k += 2) {
                boolean down = k == -d || k != d && reached[most + k] < reached[most + k + 2];
                int x = down ? reached[most + k + 2] : reached[most + k] + 1;
                int y = x - k;
                while (x < width && y < height && before.get(from + x).equals(after.get(from + y))) {
                    x++;
                    y++;
                }
                reached[most + k + 1] = x;
                if (x >= width && y >= height) {
                    walkBack(from, width, height, ways, most);
                    return;
                }
            }
        }
    }

    private void walkBack(int from, int width, int height, List<int[]> ways, int most) {
        int x = width;
        int y = height;
        for (int d = ways.size() - 1; d >= 0; d--) {
            int[] reached = ways.get(d);
            int k = x - y;
            boolean down = k == -d || k != d && reached[most + k] < reached[most + k + 2];
            int startX = d == 0 ? 0 : down ? reached[most + k + 2] : reached[most + k] + 1;
            while (x > startX) {
                keep(from + --x, from + --y);
            }
            if (d > 0 && down) {
                y--;
            } else if (d > 0) {
                x--;
            }
        }
    }

    /** Both texts in one, each line with its mark. */
    private List<String> script() {
        var script = new ArrayList<String>();
        int y = 0;
        for (int x = 0; x < before.size(); x++) {
            if (keptBefore[x]) {
                y = added(script, y);
                script.add(" " + before.get(x));
                y++;
            } else {
                script.add("-" + before.get(x));
            }
        }
        added(script, y);
        return script;
    }

    private int added(List<String> script, int from) {
        int y = from;
        for (; y < after.size() && !keptAfter[y]; y++) {
            script.add("+" + after.get(y));
        }
        return y;
    }

    private List<String> hunks() {
        var script = script();
        var hunks = new ArrayList<String>();
        int x = 0;
        int y = 0;
        for (int at = 0; at < script.size(); ) {
            int to = end(script, at);
            var lines = script.subList(at, to);
            int inBefore =
                    (int) lines.stream().filter(line -> !line.startsWith("+")).count();
            int inAfter =
                    (int) lines.stream().filter(line -> !line.startsWith("-")).count();
            if (to - at > 1 || !lines.getFirst().startsWith(" ")) {
                hunks.add("@@ -" + range(x, x + inBefore) + " +" + range(y, y + inAfter) + " @@");
                hunks.addAll(lines);
            }
            x += inBefore;
            y += inAfter;
            at = to;
        }
        return hunks;
    }

    /** Where the hunk ends that begins here; one line on, if none does. */
    private static int end(List<String> script, int from) {
        int last = -1;
        int room = CONTEXT;
        for (int i = from; i < script.size() && i <= from + room; i++) {
            if (!script.get(i).startsWith(" ")) {
                last = i;
                room = i - from + 2 * CONTEXT;
            }
        }
        return last < 0 ? from + 1 : Math.min(last + CONTEXT + 1, script.size());
    }

    /** Lines from 1; an empty range is named by the line before it. */
    private static String range(int from, int to) {
        int first = to > from ? from + 1 : from;
        return to - from == 1 ? Integer.toString(first) : first + "," + (to - from);
    }
}
