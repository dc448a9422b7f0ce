package org.quorate.shell.command;

import java.util.Arrays;
import java.util.Set;
import java.util.regex.Pattern;
import org.apache.felix.gogo.jline.Posix;
import org.apache.felix.service.command.CommandProcessor;
import org.apache.felix.service.command.CommandSession;

/** Gogo's commands of that kind, without colours where there is no prompt: scripts read what they print. */
final class PlainPosix extends Posix {
    private static final Set<String> COLOURED = Set.of("grep", "ls");

    /** A backslash, with the escape that it begins. Gogo's {@code echo} would drop one that begins none. */
    private static final Pattern ESCAPE = Pattern.compile("\\\\([antr\\\\]|u\\p{XDigit}{4}|0[0-7]{3})?");

    PlainPosix(CommandProcessor processor) {
        super(processor);
    }

    @Override
    public void _main(CommandSession session, String[] words) {
        if (words[0].equals("echo")) {
            Arrays.setAll(
                    words,
                    i -> ESCAPE.matcher(words[i])
                            .replaceAll(found -> found.group().length() == 1 ? "$0$0" : "$0"));
        }
        if (session.get(".terminal") != null || !COLOURED.contains(words[0])) {
            super._main(session, words);
            return;
        }
        String[] plain = new String[words.length + 1];
        plain[0] = words[0];
        plain[1] = "--color=never";
        System.arraycopy(words, 1, plain, 2, words.length - 1);
        super._main(session, plain);
    }
}
