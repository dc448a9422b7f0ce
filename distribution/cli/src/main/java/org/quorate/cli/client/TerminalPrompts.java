package org.quorate.cli.client;

import java.io.BufferedReader;
import java.io.Console;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.quorate.input.LimitedInput;
import org.quorate.provisioning.operation.Prompts;

/** Prompts on the terminal. Without a terminal, questions go to standard error, and each answer is one line of standard input. */
final class TerminalPrompts implements Prompts {
    private static final Set<String> YES = Set.of("yes", "y");

    private final BufferedReader input =
            new BufferedReader(new InputStreamReader(new LimitedInput(System.in), StandardCharsets.UTF_8));

    private static @Nullable Console terminal() {
        var console = System.console();
        return console != null && console.isTerminal() ? console : null;
    }

    /** Asks a question. Any answer but yes, and the end of the input, count as no. */
    boolean confirm(String question) throws IOException {
        var prompt = question + " (yes/no) ";
        var terminal = terminal();
        var answer = terminal == null ? readLine(prompt) : terminal.readLine("%s", prompt);
        return answer != null && YES.contains(answer.strip().toLowerCase(Locale.ROOT));
    }

    @Override
    public boolean confirmFingerprint(String address, String fingerprint) throws IOException {
        return confirm(address + " presents a certificate with the SHA-256 fingerprint\n" + fingerprint
                + "\n'pvecm token' on that node prints its fingerprint. Are they the same?");
    }

    @Override
    public String password(String host) throws IOException {
        var prompt = "Password of root@pam on " + host + ": ";
        var terminal = terminal();
        if (terminal == null) {
            return Objects.requireNonNullElse(readLine(prompt), "");
        }
        var password = terminal.readPassword("%s", prompt);
        return password == null ? "" : new String(password);
    }

    private @Nullable String readLine(String prompt) throws IOException {
        System.err.print(prompt);
        var line = input.readLine();
        System.err.println();
        return line;
    }
}
