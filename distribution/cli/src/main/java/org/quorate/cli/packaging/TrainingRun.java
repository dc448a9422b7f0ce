package org.quorate.cli.packaging;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.util.List;
import java.util.UUID;
import org.quorate.cli.Main;
import org.quorate.launcher.StartException;

/** Runs several commands of {@code quorate} in one JVM, so that the build can record them in one AOT cache. */
public final class TrainingRun {
    private TrainingRun() {}

    /**
     * Runs the commands in order, and stops at the first failure. Each gets the same random line as its input, for use as a password.
     *
     * @param commands each with its arguments, separated by spaces; everything after {@code shell -c} is one argument
     */
    public static void main(String[] commands) throws StartException {
        byte[] input = (UUID.randomUUID() + "\n").getBytes(UTF_8);
        for (var command : commands) {
            System.setIn(new ByteArrayInputStream(input));
            int code = Main.run(List.of(command.split(" ", command.startsWith("shell -c ") ? 3 : -1)));
            if (code != 0) {
                throw StartException.environment("'quorate " + command + "' exited with code " + code);
            }
        }
    }
}
