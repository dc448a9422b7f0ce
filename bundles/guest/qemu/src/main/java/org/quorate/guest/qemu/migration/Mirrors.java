package org.quorate.guest.qemu.migration;

import jakarta.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.quorate.guest.qemu.Qmp;
import org.quorate.guest.qemu.QmpException;
import org.quorate.guest.qemu.replication.Overlays;

/** The jobs that copy a running VM's disks to NBD exports. A job and its target node have the same name, so no state is needed to find them. */
final class Mirrors {
    private static final String PREFIX = "migrate-";
    private static final Duration END_TIMEOUT = Duration.ofMinutes(5);
    private static final Duration ABORT_TIMEOUT = Duration.ofSeconds(30);

    private final Qmp qmp;
    private final List<String> names = new ArrayList<>();

    Mirrors(Qmp qmp) {
        this.qmp = qmp;
    }

    static String name(String key) {
        return PREFIX + key;
    }

    boolean isEmpty() {
        return names.isEmpty();
    }

    /** Mirrors the disks one after another, and waits until the copies have caught up. */
    void start(Map<String, Path> sockets, long bytesPerSecond, Consumer<String> log)
            throws IOException, InterruptedException {
        // The tunnels are open, and the target drops a connection that has not finished its handshake after 10 s.
        for (var disk : sockets.entrySet()) {
            connect(disk.getKey(), disk.getValue());
        }
        for (var key : sockets.keySet()) {
            copy(key, bytesPerSecond, log);
        }
    }

    /** A mirror needs a target of the same size, but a storage may have rounded the size up. */
    private void connect(String key, Path socket) throws IOException, InterruptedException {
        var export =
                Map.of("driver", "nbd", "server", Map.of("type", "unix", "path", socket.toString()), "export", key);
        long size = BlockNode.ofDevice(qmp, key).bytes();
        var node = new HashMap<String, Object>(
                Map.of("driver", "raw", "node-name", name(key), "size", size, "file", export));
        node.putAll(Map.of("discard", "unmap", "detect-zeroes", "unmap"));
        qmp.execute("blockdev-add", node);
    }

    private void copy(String key, long bytesPerSecond, Consumer<String> log) throws IOException, InterruptedException {
        var name = name(key);
        var device = BlockNode.ofDevice(qmp, key).name();
        qmp.execute(
                "blockdev-mirror",
                Map.of("job-id", name, "device", device, "target", name, "sync", "full", "speed", bytesPerSecond));
        var backlog = new Backlog();
        names.add(name);
        while (true) {
            qmp.awaitEvent(
                    event -> isAbout(event, name, "BLOCK_JOB_READY") || isAbout(event, name, "BLOCK_JOB_ERROR"),
                    OutgoingMachine.PROGRESS);
            var job = check().getLast();
            log.accept(key + ": mirrored " + OutgoingMachine.mebibytes(job, "offset") + " of "
                    + OutgoingMachine.mebibytes(job, "len"));
            if (job.getBoolean("ready")) {
                return;
            }
            if (!backlog.shrinks(
                    job.getJsonNumber("offset").longValue(),
                    job.getJsonNumber("len").longValue())) {
                throw failed(
                        name,
                        "the guest writes faster than the disk can be copied; raise bwlimit, or suspend the VM first");
            }
        }
    }

    /** Returns the state of each job, and fails if one has ended. */
    List<JsonObject> check() throws IOException, InterruptedException {
        var jobs = jobs(qmp);
        var ours = new ArrayList<JsonObject>();
        for (var name : names) {
            var job = jobs.stream()
                    .filter(found -> found.getString("device").equals(name))
                    .findFirst();
            if (job.isEmpty()) {
                throw failed(name, awaitEnd(name, Duration.ZERO));
            }
            ours.add(job.get());
        }
        return ours;
    }

    /**
     * Writes the last changes of the paused VM, and flushes the copies. The VM keeps its own disks. The connections stay open until the target
     * closes them, because a target with release 0.2.0 and QEMU 7.2 can abort when a client leaves.
     */
    void complete() throws IOException, InterruptedException {
        for (var name : names) {
            qmp.execute("block-job-set-speed", Map.of("device", name, "speed", 0));
            qmp.execute("block-job-cancel", Map.of("device", name));
        }
        for (var name : names) {
            var problem = awaitEnd(name, END_TIMEOUT);
            if (!problem.isEmpty()) {
                throw failed(name, problem);
            }
        }
        names.clear();
    }

    /** Returns why a job has not completed; empty if it has. */
    private String awaitEnd(String name, Duration timeout) throws IOException, InterruptedException {
        var end = qmp.awaitEvent(
                event -> isAbout(event, name, "BLOCK_JOB_COMPLETED") || isAbout(event, name, "BLOCK_JOB_CANCELLED"),
                timeout);
        if (end.isEmpty()) {
            return "QEMU has not reported its end";
        }
        return isAbout(end.get(), name, "BLOCK_JOB_CANCELLED")
                ? "it was cancelled"
                : end.get().getJsonObject("data").getString("error", "");
    }

    /** Removes the jobs and nodes of any earlier migration. */
    static void abort(Qmp qmp) throws IOException, InterruptedException {
        long deadline = System.nanoTime() + ABORT_TIMEOUT.toNanos();
        for (var jobs = jobs(qmp); !jobs.isEmpty(); jobs = jobs(qmp)) {
            if (deadline - System.nanoTime() < 0) {
                throw new IOException(
                        "QEMU has not cancelled the disk mirrors within " + ABORT_TIMEOUT.toSeconds() + " s");
            }
            for (var job : jobs) {
                try {
                    qmp.execute("block-job-cancel", Map.of("device", job.getString("device"), "force", true));
                } catch (QmpException _) {
                    // The job is ending by itself.
                }
            }
            qmp.awaitEvent("BLOCK_JOB_CANCELLED", Duration.ofMillis(50));
        }
        for (var node : Overlays.nodes(qmp)) {
            var name = node.getString("node-name");
            if (name.startsWith(PREFIX)) {
                qmp.execute("blockdev-del", Map.of("node-name", name));
            }
        }
    }

    private static List<JsonObject> jobs(Qmp qmp) throws IOException, InterruptedException {
        return qmp.execute("query-block-jobs").asJsonArray().getValuesAs(JsonObject.class).stream()
                .filter(job -> job.getString("device").startsWith(PREFIX))
                .toList();
    }

    private static boolean isAbout(JsonObject event, String name, String kind) {
        return event.getString("event").equals(kind)
                && name.equals(event.getJsonObject("data").getString("device", ""));
    }

    private static IOException failed(String name, String reason) {
        return new IOException("the mirror of " + name.substring(PREFIX.length()) + " failed: " + reason);
    }
}
