package org.quorate.guest.qemu;

import jakarta.json.JsonObject;
import java.io.IOException;
import java.time.Instant;
import java.util.Map;
import java.util.OptionalLong;

/** Measures the memory that a guest uses, in bytes. QEMU's own memory does not count, and no result exceeds the size of the VM. */
final class MemoryUse {
    private static final String BALLOON = "/machine/peripheral/balloon0";
    private static final int REPORT_SECONDS = 5;
    private static final int MAX_AGE_SECONDS = 60;

    /** Reading {@code smaps} walks all page tables. For larger VMs that is slow, and QEMU's share is small. */
    private static final long MAX_WALKED_BYTES = 4L << 30;

    private MemoryUse() {}

    static void enableReports(Qmp qmp) throws IOException, InterruptedException {
        qmp.execute(
                "qom-set",
                Map.of("path", BALLOON, "property", "guest-stats-polling-interval", "value", REPORT_SECONDS));
    }

    /** Returns what the guest's balloon driver has reported recently. */
    static OptionalLong reported(Qmp qmp, MachineProcess process) throws IOException, InterruptedException {
        JsonObject report;
        try {
            report = qmp.execute("qom-get", Map.of("path", BALLOON, "property", "guest-stats"))
                    .asJsonObject();
        } catch (QmpException _) {
            return OptionalLong.empty(); // The VM has no balloon.
        }
        long age = Instant.now().getEpochSecond()
                - report.getJsonNumber("last-update").longValue();
        long total =
                report.getJsonObject("stats").getJsonNumber("stat-total-memory").longValue();
        long free =
                report.getJsonObject("stats").getJsonNumber("stat-free-memory").longValue();
        return age > MAX_AGE_SECONDS || free < 0 || total < free
                ? OptionalLong.empty()
                : OptionalLong.of(Math.min(total - free, size(process)));
    }

    /** Returns how much of the guest's memory occupies memory of the host. */
    static long resident(MachineProcess process) {
        long size = size(process);
        long sum = 0;
        long mapping = 0;
        for (var line : process.read(size > MAX_WALKED_BYTES ? "status" : "smaps")
                .lines()
                .toList()) {
            if (line.startsWith("RssAnon:")) {
                sum = bytes(line);
            } else if (line.startsWith("Rss:")) {
                mapping = bytes(line);
            } else if (line.startsWith("VmFlags:") && line.contains(" dc")) {
                sum += mapping; // QEMU marks only the guest's memory with MADV_DONTFORK.
            }
        }
        return Math.min(sum, size);
    }

    private static long bytes(String line) {
        return Long.parseLong(line.substring(line.indexOf(':') + 1, line.lastIndexOf("kB"))
                        .strip())
                << 10;
    }

    private static long size(MachineProcess process) {
        int option = process.arguments().indexOf("-m");
        return option < 0 ? Long.MAX_VALUE : Long.parseLong(process.arguments().get(option + 1)) << 20;
    }
}
