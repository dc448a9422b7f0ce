package org.quorate.guest.qemu.migration;

import jakarta.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.quorate.guest.qemu.Machines;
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

    /** Starts to mirror a disk, and waits until the copy has caught up. */
    void add(String key, Path socket, long bytesPerSecond, Consumer<String> log)
            throws IOException, InterruptedException {
        Overlays.remove(qmp);
        var name = name(key);
        var server = Map.of("type", "unix", "path", socket.toString());
        qmp.execute(
                "blockdev-add",
                Map.of(
                        "driver",
                        "nbd",
                        "node-name",
                        name,
                        "server",
                        server,
                        "export",
                        key,
                        "discard",
                        "unmap",
                        "detect-zeroes",
                        "unmap"));
        qmp.execute(
                "blockdev-mirror",
                Map.of(
                        "job-id",
                        name,
                        "device",
                        Machines.blockNode(key),
                        "target",
                        name,
                        "sync",
                        "full",
                        "speed",
                        bytesPerSecond));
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

    /** Writes the last changes of the paused VM, and flushes the copies. The VM keeps its own disks. */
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
            qmp.execute("blockdev-del", Map.of("node-name", name));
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
        for (var node :
                qmp.execute("query-named-block-nodes", Map.of("flat", true)).asJsonArray()) {
            var name = node.asJsonObject().getString("node-name");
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
