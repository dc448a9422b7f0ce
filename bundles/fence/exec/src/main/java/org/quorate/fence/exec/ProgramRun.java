package org.quorate.fence.exec;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.regex.Pattern;
import org.quorate.support.ProgramTimeoutException;
import org.quorate.support.Programs;

/**
 * What a program did.
 *
 * @param silent whether it was ended, as its time was over
 * @param status with which it ended
 * @param output what it answered, as far as anybody could want it
 * @param errors what it told beside that
 */
record ProgramRun(boolean silent, int status, String output, String errors) {
    private static final int MAX_BYTES = 1 << 20;

    private static final Pattern LOGGED = Pattern.compile("^\\d{4}-\\d\\d-\\d\\d \\S+ [A-Z]+: (Failed: )?");

    static ProgramRun of(Path program, String input, Duration timeout) throws IOException, InterruptedException {
        try {
            var result = Programs.command(program.toString())
                    .environment(Map.of("PATH", Programs.PACKAGED_PATH))
                    .input(input.getBytes(UTF_8))
                    .truncateOutput(MAX_BYTES)
                    .run(timeout);
            return new ProgramRun(false, result.status(), result.output(), result.errors());
        } catch (ProgramTimeoutException _) {
            return new ProgramRun(true, -1, "", "no response within " + timeout.toSeconds() + " s");
        }
    }

    /** Why it failed: the last line that it told, without the time and level that agents log with it. */
    String reason() {
        return errors.lines()
                .map(line -> LOGGED.matcher(line).replaceFirst("").strip())
                .filter(line -> !line.isEmpty())
                .reduce((_, last) -> last)
                .orElse("exit status " + status);
    }
}
