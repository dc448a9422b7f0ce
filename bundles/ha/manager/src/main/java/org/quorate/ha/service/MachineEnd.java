package org.quorate.ha.service;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import org.quorate.support.Programs;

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
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    /** Asks systemd what it is about to start; without it, machines go on. */
    static MachineEnd now() {
        try {
            return of(
                    Programs.command(COMMAND).inheritEnvironment().run(TIMEOUT).output());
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
