package org.quorate.cli.client;

import org.jspecify.annotations.Nullable;

/** Builds a command line for the shell of a node, quoting each value. */
final class ShellCommand {

    private final StringBuilder text;

    /** Starts a {@code pvecm:} command. */
    ShellCommand(String name) {
        this(new StringBuilder("pvecm:" + name));
    }

    private ShellCommand(StringBuilder text) {
        this.text = text;
    }

    /** Starts any command. */
    static ShellCommand of(String command) {
        return new ShellCommand(new StringBuilder(command));
    }

    /** Appends the option unless its value is null. */
    ShellCommand option(String name, @Nullable Object value) {
        return value == null ? this : flag(name, true).argument(value.toString());
    }

    ShellCommand flag(String name, boolean enabled) {
        if (enabled) {
            text.append(' ').append(name);
        }
        return this;
    }

    ShellCommand argument(String value) {
        text.append(" '").append(value.replace("'", "'\\''")).append('\'');
        return this;
    }

    @Override
    public String toString() {
        return text.toString();
    }
}
