package org.quorate.guest.qemu;

import jakarta.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import org.quorate.spi.guest.BlockedDisk;

/** Examines and resumes a VM that QEMU has halted because a request to a disk failed. */
record DiskErrors(MachineFiles files) {
    static final String STATE = "io-error";

    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    List<BlockedDisk> blocked() throws IOException, InterruptedException {
        try (var qmp = Qmp.connect(files.monitor(Monitor.CONTROL), TIMEOUT)) {
            return blocked(qmp);
        }
    }

    /** The monitor serves one client at a time, so no operator's pause comes between the check and the command. */
    boolean retry() throws IOException, InterruptedException {
        try (var qmp = Qmp.connect(files.monitor(Monitor.CONTROL), TIMEOUT)) {
            var disks = blocked(qmp);
            if (disks.isEmpty()
                    || !disks.stream().allMatch(BlockedDisk::full)
                    || Files.exists(files.held())
                    || !qmp.status().equals(STATE)) {
                return false;
            }
            qmp.execute("cont");
            return true;
        }
    }

    private static List<BlockedDisk> blocked(Qmp qmp) throws IOException, InterruptedException {
        return qmp.execute("query-block").asJsonArray().getValuesAs(JsonObject.class).stream()
                .filter(drive -> !drive.getString("io-status", "ok").equals("ok"))
                .map(drive ->
                        new BlockedDisk(key(drive), drive.getString("io-status").equals("nospace")))
                .toList();
    }

    /** The ID of a device is its key. A VirtIO disk is reported by its path, as {@code /machine/peripheral/ID/virtio-backend}. */
    private static String key(JsonObject drive) {
        return drive.getString("qdev", "").replaceFirst("^/machine/peripheral/([^/]+).*", "$1");
    }
}
