package org.quorate.guest.qemu.config;

import java.util.ArrayList;
import java.util.List;

/** Splits the value of {@code args} at white space. Quotes and backslashes protect characters; nothing is expanded. */
final class Words {
    private Words() {}

    static List<String> split(String text) throws InvalidSetting {
        var words = new ArrayList<String>();
        var word = new StringBuilder();
        boolean started = false;
        boolean escaped = false;
        char quote = 0;
        for (int i = 0; i < text.length(); i++) {
            char next = text.charAt(i);
            if (escaped) {
                word.append(next);
                escaped = false;
            } else if (next == '\\' && quote != '\'') {
                escaped = true;
            } else if (quote == 0 ? next == '\'' || next == '"' : next == quote) {
                quote = quote == 0 ? next : 0;
            } else if (quote == 0 && Character.isWhitespace(next)) {
                if (started) {
                    words.add(word.toString());
                }
                word.setLength(0);
                started = false;
                continue;
            } else {
                word.append(next);
            }
            started = true;
        }
        if (quote != 0 || escaped) {
            throw new InvalidSetting("the value ends inside quotes or after a backslash; complete it");
        }
        if (started) {
            words.add(word.toString());
        }
        return words;
    }
}
