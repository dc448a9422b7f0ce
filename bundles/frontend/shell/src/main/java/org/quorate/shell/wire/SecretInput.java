package org.quorate.shell.wire;

import java.util.regex.Pattern;

/** Identifies the commands that read a secret from their input. On a terminal, the node or the client reads that line without echo. */
public final class SecretInput {
    private static final Pattern COMMANDS = Pattern.compile("\\s*((\\w+:)?passwd\\s+\\S+|settings:set\\s+\\S+\\s+\\S+"
            + "|(plugin:)?settings\\s.*\\s--?se\\w*[\\s=].*"
            + "|(user|realm|pveum):.*\\s--?(pa\\w*|totp)(\\s.*)?)\\s*");

    private SecretInput() {}

    /** Returns whether a single statement reads a secret. */
    public static boolean isReadBy(CharSequence statement) {
        var plain = withoutProgram(statement);
        return COMMANDS.matcher(plain).matches()
                || COMMANDS.matcher(plain.replaceFirst("^([\\w-]+)\\s+", "$1:")).matches();
    }

    private static String withoutProgram(CharSequence statement) {
        return statement.toString().strip().replaceFirst("^quorate\\s+", "");
    }

    /** Returns the prompt for such a statement. */
    public static String prompt(CharSequence statement) {
        return withoutProgram(statement).matches("(?s)(plugin[:\\s]+)?settings\\b.*") ? "Value: " : "New password: ";
    }
}
