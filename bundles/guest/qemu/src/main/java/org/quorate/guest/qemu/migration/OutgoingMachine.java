package org.quorate.guest.qemu.migration;

import jakarta.json.JsonNumber;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.quorate.guest.GuestException;
import org.quorate.guest.qemu.MachineFiles;
import org.quorate.guest.qemu.Qmp;
import org.quorate.guest.qemu.replication.Exports;
import org.quorate.guest.qemu.replication.Overlays;
import org.quorate.spi.guest.LiveMigration;

/** A QEMU process that sends its VM. */
final class OutgoingMachine implements LiveMigration.Outgoing {
    static final Duration PROGRESS = Duration.ofSeconds(2);

    /** QEMU's default limit is 128 MiB/s, so "no limit" needs a number. */
    private static final long UNLIMITED_BYTES_PER_SECOND = 16L << 30;

    /** The largest value that QEMU accepts. */
    private static final long MAX_DOWNTIME_MILLIS = 2_000_000;

    private static final int THROTTLE_STEP_PERCENT = 20;

    /** Under TCG, earlier versions miss writes of the guest to pages that they have already sent. */
    private static final int FIRST_VERSION_THAT_TRACKS_TCG = 9;

    private final long id;
    private final Qmp qmp;
    private final MachineFiles files;
    private final long diskBytesPerSecond;
    private final long memoryBytesPerSecond;
    private final Consumer<String> log;
    private final Mirrors mirrors;
    private final Convergence convergence;

    OutgoingMachine(
            long id,
            Qmp qmp,
            MachineFiles files,
            Map<String, String> settings,
            long bytesPerSecond,
            Consumer<String> log) {
        this.id = id;
        this.qmp = qmp;
        this.files = files;
        this.log = log;
        mirrors = new Mirrors(qmp);
        diskBytesPerSecond = bytesPerSecond;
        long ofGuest = (long) (number(settings, "migrate_speed", 0) * (1 << 20));
        memoryBytesPerSecond = Math.min(limit(bytesPerSecond), limit(ofGuest));
        convergence = new Convergence(
                Math.clamp((long) (1000 * number(settings, "migrate_downtime", 0.1)), 1, MAX_DOWNTIME_MILLIS));
    }

    private static long limit(long bytesPerSecond) {
        return bytesPerSecond > 0 ? bytesPerSecond : UNLIMITED_BYTES_PER_SECOND;
    }

    /** The parser of the configuration has dropped and reported values that are not numbers. */
    private static double number(Map<String, String> settings, String key, double fallback) {
        var text = settings.get(key);
        return text == null ? fallback : Double.parseDouble(text);
    }

    @Override
    public void mirror(Map<String, Path> sockets) throws GuestException, InterruptedException {
        try {
            Overlays.remove(qmp); // Also for shared disks: the snapshot would not see what the target writes.
            Exports.activateDisks(qmp, files);
            mirrors.start(sockets, diskBytesPerSecond, log);
        } catch (IOException e) {
            throw QemuMigration.failure(id, e);
        }
    }

    @Override
    public Optional<Instant> transfer(Path socket) throws GuestException, InterruptedException {
        try {
            QemuMigration.setCapabilities(
                    qmp, Map.of("events", true, "auto-converge", true, "pause-before-switchover", !mirrors.isEmpty()));
            qmp.execute(
                    "migrate-set-parameters",
                    Map.of(
                            "max-bandwidth",
                            memoryBytesPerSecond,
                            "downtime-limit",
                            convergence.downtimeMillis(),
                            "cpu-throttle-increment",
                            THROTTLE_STEP_PERCENT));
            QemuMigration.omitDescription(qmp);
            pauseIfUnsafe();
            log.accept("sending the memory; the downtime limit is " + convergence.downtimeMillis() + " ms");
            qmp.execute("migrate", Map.of("uri", "unix:" + socket));
            while (!advance()) {}
            return qmp.awaitEvent("STOP", Duration.ZERO).map(QemuMigration::time);
        } catch (IOException e) {
            throw QemuMigration.failure(id, e);
        }
    }

    private void pauseIfUnsafe() throws IOException, InterruptedException {
        var version = qmp.execute("query-version").asJsonObject().getJsonObject("qemu");
        if (version.getInt("major") < FIRST_VERSION_THAT_TRACKS_TCG
                && !qmp.execute("query-kvm").asJsonObject().getBoolean("enabled")) {
            log.accept(
                    "pausing the VM for the whole transfer of its memory, because QEMU " + version.getInt("major") + "."
                            + version.getInt("minor") + " would lose changes of an emulated guest; use KVM or QEMU "
                            + FIRST_VERSION_THAT_TRACKS_TCG + " to avoid the pause");
            qmp.execute("stop");
        }
    }

    /** Handles the next change of state, or logs the progress. Returns whether the transfer is complete. */
    private boolean advance() throws IOException, InterruptedException {
        var event = qmp.awaitEvent("MIGRATION", PROGRESS);
        switch (event.map(found -> found.getJsonObject("data").getString("status"))
                .orElse("")) {
            case "completed" -> {
                if (!mirrors.isEmpty()) {
                    throw new IOException("QEMU has not paused for the disk mirrors");
                }
                return true;
            }
            case "pre-switchover" -> {
                mirrors.complete();
                qmp.execute("migrate-continue", Map.of("state", "pre-switchover"));
            }
            case "failed", "cancelled" ->
                throw new IOException("the transfer of the memory failed: "
                        + query().getString("error-desc", "QEMU gives no reason"));
            case "" -> progress();
            default -> {}
        }
        return false;
    }

    private void progress() throws IOException, InterruptedException {
        mirrors.check();
        var state = query();
        if (!(state.get("ram") instanceof JsonObject ram)) {
            return;
        }
        int throttle = state.getInt("cpu-throttle-percentage", 0);
        log.accept("memory: sent " + mebibytes(ram, "transferred") + ", " + mebibytes(ram, "remaining") + " of "
                + mebibytes(ram, "total") + " remain"
                + (throttle > 0 ? "; the guest is throttled by " + throttle + "%" : ""));
        if (convergence.advance(ram.getInt("dirty-sync-count", 0))) {
            long millis = convergence.downtimeMillis();
            qmp.execute("migrate-set-parameters", Map.of("downtime-limit", millis));
            log.accept("the guest changes its memory too fast; the downtime limit is now " + millis + " ms");
        }
    }

    @Override
    public void report() throws GuestException, InterruptedException {
        try {
            var result = query();
            var ram = result.get("ram") instanceof JsonObject found ? found : JsonValue.EMPTY_JSON_OBJECT;
            log.accept("memory: sent " + mebibytes(ram, "transferred") + " in " + result.getInt("total-time", 0)
                    + " ms; QEMU's own downtime: " + result.getInt("downtime", 0) + " ms");
        } catch (IOException e) {
            throw QemuMigration.failure(id, e);
        }
    }

    private JsonObject query() throws IOException, InterruptedException {
        return qmp.execute("query-migrate").asJsonObject();
    }

    static String mebibytes(JsonObject object, String key) {
        double bytes = object.get(key) instanceof JsonNumber number ? number.doubleValue() : 0;
        return String.format(Locale.ROOT, "%.1f MiB", bytes / (1 << 20));
    }

    @Override
    public void close() {
        qmp.close();
    }
}
