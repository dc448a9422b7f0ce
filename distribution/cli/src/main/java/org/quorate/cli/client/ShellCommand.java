package org.quorate.cli.client;

import org.jspecify.annotations.Nullable;
import org.quorate.launcher.StartException;

/** Builds a {@code pvecm:} command line for the shell of a node, quoting each value. */
final class ShellCommand {
    private final StringBuilder text;

    ShellCommand(String name) {
        text = new StringBuilder("pvecm:").append(name);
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
            throw StartException.usage("pvecm: found " + value + ", must not contain a single quote");
        }
        text.append(" '").append(value).append('\'');
        return this;
    }

    @Override
    public String toString() {
        return text.toString();
    }
}
