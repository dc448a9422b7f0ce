package org.quorate.cli.client;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import org.quorate.input.LimitedInput;
import org.quorate.provisioning.operation.Prompts;

/** Prompts on the terminal. Without a terminal, the password is the first line of standard input. */
final class TerminalPrompts implements Prompts {
    @Override
    public boolean isInteractive() {
        var console = System.console();
        return console != null && console.isTerminal();
    }

    @Override
    public boolean confirmFingerprint(String address, String fingerprint) {
        return "yes"
                .equals(Objects.requireNonNull(System.console())
                        .readLine(
                                "%s presents a certificate with the fingerprint%n%s%nIs this the fingerprint of the cluster node? (yes/no) ",
                                address, fingerprint));
    }

    @Override
    public String password(String host) throws IOException {
        if (isInteractive()) {
            var password = Objects.requireNonNull(System.console()).readPassword("Password of root@pam on %s: ", host);
            return password == null ? "" : new String(password);
        }
        var line = new BufferedReader(new InputStreamReader(new LimitedInput(System.in), StandardCharsets.UTF_8))
                .readLine();
        return line == null ? "" : line;
    }
}
