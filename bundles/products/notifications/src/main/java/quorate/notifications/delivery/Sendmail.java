package quorate.notifications.delivery;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.mail.MessagingException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import quorate.notifications.core.Outcome;

/** Passes mail to the sendmail program, without a shell. */
final class Sendmail {
    private static final int MAX_OUTPUT_BYTES = 1000;

    private Sendmail() {}

    static Outcome send(Path program, Mail mail) throws IOException, MessagingException, InterruptedException {
        if (!Files.isExecutable(program)) {
            throw new IOException(program + " is missing; install a mail transfer agent, or use an SMTP target");
        }
        var text = new ByteArrayOutputStream();
        mail.content().writeTo(text);
        var command = new ArrayList<>(List.of(program.toString(), "-i", "-f", mail.from(), "--"));
        command.addAll(mail.to());
        var builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().clear();
        builder.environment().put("PATH", "/usr/sbin:/usr/bin:/sbin:/bin");
        var process = builder.start();
        try {
            // A write to a pipe cannot be interrupted.
            Thread.startVirtualThread(() -> feed(process, text.toString(UTF_8).replace("\r\n", "\n")));
            if (process.waitFor() != 0) {
                var output = process.getInputStream();
                throw new IOException(program + " exited with code " + process.exitValue() + ": "
                        + new String(output.readNBytes(Math.min(output.available(), MAX_OUTPUT_BYTES)), UTF_8));
            }
            return new Outcome(Outcome.Kind.DELIVERED, mail.problem());
        } finally {
            if (process.isAlive()) {
                process.descendants().forEach(ProcessHandle::destroyForcibly);
            }
            process.destroyForcibly();
        }
    }

    private static void feed(Process process, String text) {
        try (var input = process.getOutputStream()) {
            input.write(text.getBytes(UTF_8));
        } catch (IOException _) {
            // The program has exited, and its exit code is the result.
        }
    }
}
