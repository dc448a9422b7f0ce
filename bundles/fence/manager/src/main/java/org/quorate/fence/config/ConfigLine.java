package org.quorate.fence.config;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.quorate.fence.config.LineTokenizer.Span;

/** One line of a valid fence configuration. A change of a parameter leaves all other characters as they are. Immutable. */
public final class ConfigLine {
    private final String text;
    private final List<String> words;
    private final List<Span> spans;

    /** Splits a line, which includes its terminator. */
    ConfigLine(String text) throws FenceConfigException {
        var tokenizer = new LineTokenizer();
        this.text = text;
        this.words = tokenizer.split(text);
        this.spans = tokenizer.spans();
    }

    String text() {
        return text;
    }

    boolean isDevice() {
        return !words.isEmpty() && words.getFirst().equals("device");
    }

    /** Returns the device that the line defines or connects; empty for a comment or a blank line. */
    public String device() {
        return words.isEmpty() ? "" : words.get(1);
    }

    /** Returns the agent of a {@code device} line. */
    public String agent() {
        return FenceConfig.shown(words.get(2));
    }

    /** Returns the parameters in their order. A flag has the value {@link FenceConfig#ON}. */
    public Map<String, String> parameters() {
        var parameters = new LinkedHashMap<String, String>();
        for (var word : words.subList(firstParameter(), words.size())) {
            var pair = word.split("=", 2);
            parameters.put(pair[0], pair.length == 2 ? pair[1] : FenceConfig.ON);
        }
        return parameters;
    }

    /** Returns whether a key is written without a value. */
    public boolean isFlag(String key) {
        return words.subList(firstParameter(), words.size()).contains(key);
    }

    private int firstParameter() {
        return isDevice() ? 3 : 2;
    }

    /** Sets a parameter, or removes it if the value is empty. The caller has checked that neither contains a line break. */
    public ConfigLine with(String key, String value) throws FenceConfigException {
        var word = value.isEmpty() ? "" : key + "=" + ConfigText.quoted(value);
        for (int at = firstParameter(); at < words.size(); at++) {
            if (words.get(at).split("=", 2)[0].equals(key)) {
                int start =
                        word.isEmpty() ? spans.get(at - 1).end() : spans.get(at).start();
                return replaced(start, spans.get(at).end(), word);
            }
        }
        int end = spans.getLast().end();
        return word.isEmpty() ? this : replaced(end, end, " " + word);
    }

    /** Returns the comment at the end of the line as a line of its own; empty if there is none. */
    String comment() {
        return text.substring(spans.getLast().end()).stripLeading();
    }

    private ConfigLine replaced(int start, int end, String word) throws FenceConfigException {
        return new ConfigLine(text.substring(0, start) + word + text.substring(end));
    }
}
