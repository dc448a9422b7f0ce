package org.quorate.guest.qemu;

import java.io.IOException;
import java.nio.file.Files;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Freezes a guest's file systems until it is closed. A marker file exists while they may be frozen. A guard process outlives the node, and
 * thaws them if the node dies, stalls or fails to thaw. Not thread safe; the caller has reserved the VM.
 */
public final class Freeze implements AutoCloseable {
    private final MachineFiles files;
    private final Consumer<String> log;
    private @Nullable Process guard;

    /** Creates an object that has frozen nothing yet. */
    public Freeze(MachineFiles files, Consumer<String> log) {
        this.files = files;
        this.log = log;
    }

    /** Freezes the guest if its configuration allows that. A failure is only logged, because the snapshot is still crash-consistent. */
    public void begin() throws InterruptedException {
        if (!Files.exists(files.freezable())) {
            return;
        }
        try (var agent = Agent.connect(files, Agent.PING_TIMEOUT)) {
            if (isPending(files)) {
                agent.execute("fsfreeze-thaw", Map.of(), Agent.DISK_TIMEOUT); // The guard may have been killed.
                Files.deleteIfExists(files.frozen());
                log.accept("thawed the guest's file systems after an earlier snapshot; this one does not freeze them");
            } else if (agent.execute("fsfreeze-status", Map.of(), Agent.PING_TIMEOUT)
                    .equals("frozen")) {
                log.accept("the guest's file systems are already frozen, and stay so");
            } else {
                guard = startGuard(files);
                agent.execute("fsfreeze-freeze", Map.of(), Agent.DISK_TIMEOUT);
                log.accept("froze the guest's file systems");
            }
        } catch (IOException e) {
            log.accept("the guest's file systems are not frozen: " + e.getMessage());
        }
    }

    /** Returns whether a snapshot may have left the guest frozen. */
    public static boolean isPending(MachineFiles files) {
        return Files.exists(files.frozen());
    }

    /** Thaws the guest as soon as its agent responds. */
    public static void thawInBackground(MachineFiles files) throws IOException {
        startGuard(files).getOutputStream().close();
    }

    private static Process startGuard(MachineFiles files) throws IOException {
        return Guard.start("thaw", files.frozen(), files.agent());
    }

    /** Thaws the guest, or leaves that to the guard. */
    @Override
    public void close() {
        var process = guard;
        if (process == null) {
            return;
        }
        guard = null;
        try (var _ = process.getOutputStream();
                var agent = Agent.connect(files, Agent.PING_TIMEOUT)) {
            agent.execute("fsfreeze-thaw", Map.of(), Agent.DISK_TIMEOUT);
            Files.deleteIfExists(files.frozen());
            process.destroyForcibly(); // It must not mistake the next marker for this one.
            log.accept("thawed the guest's file systems");
        } catch (IOException e) {
            log.accept("the guest's file systems are not thawed yet; the attempts continue: " + e.getMessage());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
