package org.quorate.ha.service;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/** Whether the process ends since its machine does, as systemd knows it. */
enum MachineEnd {
    /** The machine goes on. */
    NONE,
    /** It will be back in a moment. */
    REBOOT,
    /** It will be off. */
    OFF;

    private static final Pattern JOB =
            Pattern.compile("\\b(poweroff|halt|reboot|kexec|soft-reboot)\\.target\\s+start\\b");
    private static final List<String> COMMAND = List.of(
            "systemctl",
            "list-jobs",
            "--no-legend",
            "poweroff.target",
            "halt.target",
            "reboot.target",
            "kexec.target",
            "soft-reboot.target");
    private static final long PATIENCE_SECONDS = 5;

    /** Asks systemd what it is about to start; without it, machines go on. */
    static MachineEnd now() {
        try {
            var process = new ProcessBuilder(COMMAND)
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            try {
                return process.waitFor(PATIENCE_SECONDS, TimeUnit.SECONDS)
                        ? of(new String(process.getInputStream().readAllBytes(), UTF_8))
                        : NONE;
            } finally {
                process.destroyForcibly();
            }
        } catch (IOException e) {
            return NONE;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return NONE;
        }
    }

    /** By what {@code systemctl list-jobs} prints. */
    static MachineEnd of(String jobs) {
        var job = JOB.matcher(jobs);
        if (!job.find()) {
            return NONE;
        }
        return job.group(1).equals("poweroff") || job.group(1).equals("halt") ? OFF : REBOOT;
    }
}
