package org.quorate.launcher.settings;

import jakarta.json.Json;
import jakarta.json.JsonValue;
import jakarta.json.stream.JsonParser;
import jakarta.json.stream.JsonParser.Event;
import jakarta.json.stream.JsonParsingException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.quorate.input.Excerpt;

/** Parses JSON with comments into PIDs and their keys, with line numbers and duplicates. */
final class SettingsDocument {
    /**
     * One member of an object.
     *
     * @param members the keys of a PID; its value is then an empty object
     */
    record Member(String name, long line, JsonValue value, List<Member> members) {}

    private final String text;
    private final JsonParser parser;

    /** The names that lead to the parser's position. */
    private String place = "";

    private SettingsDocument(String text) {
        this.text = text;
        this.parser = Json.createParser(new StringReader(text));
    }

    /** Returns the members of the top-level object; none after a syntax error. */
    static List<Member> parse(String text, Consumer<SettingsProblem> problems) {
        var plain = withoutComments(text);
        if (plain.isBlank()) {
            problems.accept(SettingsProblem.warning(
                    1, "the file is empty, so all defaults apply", "write {} into it, or remove it"));
            return List.of();
        }
        return new SettingsDocument(plain).root(problems);
    }

    private List<Member> root(Consumer<SettingsProblem> problems) {
        long end = -1;
        try (parser) {
            if (parser.next() != Event.START_OBJECT) {
                problems.accept(SettingsProblem.error(
                        parser.getLocation().getLineNumber(),
                        "the file must be one JSON object",
                        "write { \"PID\": { \"KEY\": VALUE } }"));
                return List.of();
            }
            var members = members("");
            end = parser.getLocation().getStreamOffset();
            if (!parser.hasNext()) {
                return members;
            }
            throw new JsonParsingException("text after the object", parser.getLocation());
        } catch (JsonParsingException e) {
            problems.accept(syntaxError(e.getLocation().getStreamOffset(), end));
        } catch (NumberFormatException | UnsupportedOperationException _) {
            problems.accept(SettingsProblem.error(
                    parser.getLocation().getLineNumber(), place + ": the number is too large", "correct it"));
        }
        return List.of();
    }

    private List<Member> members(String prefix) {
        var members = new ArrayList<Member>();
        while (parser.next() == Event.KEY_NAME) {
            var name = parser.getString();
            long line = parser.getLocation().getLineNumber();
            place = prefix + Excerpt.of(name, 100);
            members.add(
                    parser.next() == Event.START_OBJECT && prefix.isEmpty()
                            ? new Member(name, line, JsonValue.EMPTY_JSON_OBJECT, members(place + ": "))
                            : new Member(name, line, parser.getValue(), List.of()));
        }
        return members;
    }

    /** Never quotes the text, which can be a password. {@code objectEnd} is negative unless the top-level object is complete. */
    private SettingsProblem syntaxError(long offset, long objectEnd) {
        var prefix = place.isEmpty() ? "" : place + ": ";
        int length = text.stripTrailing().length();
        if (objectEnd >= 0) {
            return SettingsProblem.error(
                    line(Math.min(offset, length)),
                    "text follows the closing }",
                    "remove it, or move it into the object");
        }
        if (offset < 0 || offset > text.length()) {
            return SettingsProblem.error(
                    line(length), prefix + "the file ends too early", "add the missing } or quote");
        }
        if (text.startsWith("}", (int) offset) || text.startsWith("]", (int) offset)) {
            var previous = text.substring(0, (int) offset).stripTrailing();
            if (previous.endsWith(",")) {
                return SettingsProblem.error(
                        line(previous.length()), prefix + "a comma follows the last entry", "remove the comma");
            }
        }
        return SettingsProblem.error(
                line(Math.min(offset, length)),
                "invalid JSON" + (place.isEmpty() ? "" : " after " + place),
                "check the commas, colons and braces, and put names and text in straight double quotes");
    }

    private long line(long offset) {
        return 1 + text.chars().limit(offset).filter(c -> c == '\n').count();
    }

    /** Replaces comments with spaces, which preserves all positions. An unterminated block comment is left for the parser to reject. */
    private static String withoutComments(String text) {
        char[] chars = text.toCharArray();
        boolean quoted = false;
        for (int at = 0; at < chars.length; at++) {
            if (chars[at] == '"') {
                quoted = !quoted;
            } else if (quoted) {
                at += chars[at] == '\\' ? 1 : 0;
            } else if (text.startsWith("//", at) || text.startsWith("/*", at)) {
                boolean block = chars[at + 1] == '*';
                int found = text.indexOf(block ? "*/" : "\n", at + 2);
                if (found < 0 && block) {
                    break;
                }
                for (int end = found < 0 ? chars.length : block ? found + 2 : found; at < end; at++) {
                    chars[at] = chars[at] == '\n' ? '\n' : ' ';
                }
                at--;
            }
        }
        return new String(chars);
    }
}
