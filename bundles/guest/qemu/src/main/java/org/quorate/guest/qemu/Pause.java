package org.quorate.guest.qemu;

import java.io.IOException;
import java.nio.file.Files;

/**
 * Pauses a VM for a moment, so that several commands take effect at one point in time. As for a {@link Freeze}, a marker file and a guard
 * process ensure that the VM continues if the node dies or stalls. The caller has reserved the VM.
 */
public final class Pause {
    /** The commands that need a paused VM. */
    @FunctionalInterface
    public interface Steps {
        void run() throws IOException, InterruptedException;
    }

    private Pause() {}

    /**
     * Runs steps while the guest does not execute. A VM that is already paused stays so.
     *
     * @param qmp connected to {@link Monitor#REPLICATION}
     */
    public static void during(Qmp qmp, MachineFiles files, Steps steps) throws IOException, InterruptedException {
        if (!qmp.status().equals("running")) {
            steps.run();
            return;
        }
        var guard = Guard.start(
                "resume", files.paused(), files.monitor(Monitor.REPLICATION), files.monitor(Monitor.CONTROL));
        try (var _ = guard.getOutputStream()) {
            try {
                qmp.execute("stop");
                steps.run();
                if (qmp.status().equals("running")) {
                    throw new IOException("the snapshot took too long, so the VM has continued; check the storage");
                }
            } finally {
                boolean interrupted = Thread.interrupted();
                try {
                    end(qmp, files);
                    guard.destroyForcibly(); // It must not mistake the next marker for this one.
                } finally {
                    if (interrupted) {
                        Thread.currentThread().interrupt();
                    }
                }
            }
        }
    }

    /** Resumes a VM that a snapshot has paused. Does nothing otherwise. */
    public static void end(Qmp qmp, MachineFiles files) throws IOException, InterruptedException {
        if (Files.exists(files.paused()) && qmp.status().equals("paused")) {
            qmp.execute("cont");
        }
        Files.deleteIfExists(files.paused());
    }
}
