package org.quorate.operations.terminal;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Measures and wraps text. */
final class Lines {
    /** A cell may break after a space or a comma. */
    private static final Pattern CELL_PIECE = Pattern.compile("[^ ,]*[ ,]+|[^ ,]+");

    /** Prose breaks at spaces, but not within a quoted command, which the user may copy. */
    private static final Pattern PROSE_PIECE = Pattern.compile("(?:(?<!\\w)'[^']*+'|\\S)++ *| +");

    private Lines() {}

    /** Returns the number of columns that a text occupies. */
    static int width(String text) {
        return text.codePoints().map(Lines::width).sum();
    }

    private static int width(int point) {
        if (Character.getType(point) == Character.NON_SPACING_MARK || Character.getType(point) == Character.FORMAT) {
            return 0;
        }
        boolean wide = Character.isIdeographic(point)
                || Character.isEmojiPresentation(point)
                || (point >= 0x3000 && point <= 0x33ff) // kana and punctuation
                || (point >= 0xac00 && point <= 0xd7a3) // Hangul
                || (point >= 0xff01 && point <= 0xff60); // full-width forms
        return wide ? 2 : 1;
    }

    /** Returns the width of the longest part of a cell that has no place to break. */
    static int unbreakable(String cell) {
        return pieces(CELL_PIECE, cell)
                .mapToInt(piece -> width(piece.stripTrailing()))
                .max()
                .orElse(0);
    }

    /** Wraps a cell into at least one line. No line is wider than the limit. */
    static List<String> wrapCell(String cell, int limit) {
        return fill(pieces(CELL_PIECE, cell).flatMap(piece -> cut(piece, limit).stream()), limit);
    }

    /** Wraps prose into at least one line. A word or quotation that is wider than the limit stays whole. */
    static List<String> wrapProse(String text, int limit) {
        return fill(pieces(PROSE_PIECE, text), limit);
    }

    private static Stream<String> pieces(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(MatchResult::group);
    }

    private static List<String> cut(String piece, int limit) {
        var parts = new ArrayList<String>();
        var part = new StringBuilder();
        int used = 0;
        for (int point : piece.codePoints().toArray()) {
            if (point != ' ' && used > 0 && used + width(point) > limit) {
                parts.add(part.toString());
                part.setLength(0);
                used = 0;
            }
            part.appendCodePoint(point);
            used += width(point);
        }
        parts.add(part.toString());
        return parts;
    }

    private static List<String> fill(Stream<String> pieces, int limit) {
        var lines = new ArrayList<>(List.of(""));
        pieces.forEach(piece -> {
            boolean fits = lines.getLast().isBlank() || width(lines.getLast() + piece.stripTrailing()) <= limit;
            lines.add(fits ? lines.removeLast() + piece : piece);
        });
        lines.replaceAll(String::stripTrailing);
        return lines;
    }
}
