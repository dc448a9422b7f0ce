package org.quorate.cli.client;

import org.jspecify.annotations.Nullable;
import org.quorate.launcher.StartException;

/** Builds a command line for the shell of a node, quoting each value. */
final class ShellCommand {
    private final String program;
    private final StringBuilder text;

    /** Starts a {@code pvecm:} command. */
    ShellCommand(String name) {
        this("pvecm", "pvecm:" + name);
    }

    /** Starts any command, on behalf of the program that error messages name. */
    ShellCommand(String program, String command) {
        this.program = program;
        this.text = new StringBuilder(command);
    }

    /** Appends the option unless its value is null. */
    ShellCommand option(String name, @Nullable Object value) throws StartException {
        return value == null ? this : flag(name, true).argument(value.toString());
    }

    ShellCommand flag(String name, boolean enabled) {
        if (enabled) {
            text.append(' ').append(name);
        }
        return this;
    }

    ShellCommand argument(String value) throws StartException {
        if (value.contains("'")) {
            throw StartException.usage(program + ": found " + value + ", must not contain a single quote");
        }
        text.append(" '").append(value).append('\'');
        return this;
    }

    @Override
    public String toString() {
        return text.toString();
    }
}
