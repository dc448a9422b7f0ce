package org.quorate.cli.api;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.quorate.input.LimitedInput;
import org.quorate.launcher.StartException;

/** A source of passwords. */
interface Passwords {
    /** Returns the value for the parameter with this name. */
    String read(String name) throws StartException;

    /** Prompts twice on a terminal, and otherwise reads one line of standard input per password. */
    final class Interactive implements Passwords {
        private final BufferedReader input =
                new BufferedReader(new InputStreamReader(new LimitedInput(System.in), UTF_8));

        @Override
        public String read(String name) throws StartException {
            var console = System.console();
            if (console != null && console.isTerminal()) {
                char[] first = console.readPassword("Enter %s: ", name);
                if (first != null && !Arrays.equals(first, console.readPassword("Retype %s: ", name))) {
                    throw StartException.usage("the passwords differ; nothing was changed");
                }
                return required(name, first == null ? null : new String(first));
            }
            try {
                if (isInputATerminal()) { // Java cannot hide the input while the output is redirected
                    throw StartException.usage("cannot prompt for the " + name
                            + " while the output is redirected; pipe it to standard input");
                }
                return required(name, input.readLine());
            } catch (IOException e) {
                throw StartException.environment("cannot read the " + name + " from standard input: " + e.getMessage());
            }
        }

        private static boolean isInputATerminal() throws IOException {
            return Files.readSymbolicLink(Path.of("/proc/self/fd/0")).toString().matches("/dev/(pts/.*|tty.*|console)");
        }

        private static String required(String name, @Nullable String password) throws StartException {
            if (password == null || password.isEmpty()) {
                throw StartException.usage(
                        "the " + name + " is empty; type it at the prompt, or pipe it to standard input");
            }
            return password;
        }
    }
}
