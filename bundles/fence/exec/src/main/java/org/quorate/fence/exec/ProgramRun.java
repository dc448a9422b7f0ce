package org.quorate.fence.exec;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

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

    /** For what is still in the pipes when the program has ended; one that it left behind may keep them open. */
    private static final long REST_MILLIS = 500;

    private static final Pattern LOGGED = Pattern.compile("^\\d{4}-\\d\\d-\\d\\d \\S+ [A-Z]+: (Failed: )?");
    private static final String PATH = "/usr/sbin:/usr/bin:/sbin:/bin";

    static ProgramRun of(Path program, String input, Duration timeout) throws IOException, InterruptedException {
        var builder = new ProcessBuilder(program.toString());
        builder.environment().clear(); // it is not to depend on who started the node
        builder.environment().put("PATH", PATH);
        var process = builder.start();
        try {
            var output = read(process.getInputStream());
            var errors = read(process.getErrorStream());
            try (var in = process.getOutputStream()) {
                in.write(input.getBytes(UTF_8));
            } catch (IOException _) {
                // ended before it read all: its exit status tells
            }
            if (!process.waitFor(timeout.toMillis(), TimeUnit.MILLISECONDS)) {
                return new ProgramRun(true, -1, "", "no response within " + timeout.toSeconds() + " s");
            }
            return new ProgramRun(false, process.exitValue(), whole(output), whole(errors));
        } finally {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
        }
    }

    /** All of it, so that the program does not wait; only so much is kept. */
    private static CompletableFuture<String> read(InputStream stream) {
        var text = new CompletableFuture<String>();
        Thread.ofVirtual().name("quorate-fence-output").start(() -> {
            try (stream) {
                var kept = stream.readNBytes(MAX_BYTES);
                stream.transferTo(OutputStream.nullOutputStream());
                text.complete(new String(kept, UTF_8));
            } catch (IOException e) {
                text.complete("");
            }
        });
        return text;
    }

    private static String whole(CompletableFuture<String> text) {
        return text.completeOnTimeout("", REST_MILLIS, TimeUnit.MILLISECONDS).join();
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
