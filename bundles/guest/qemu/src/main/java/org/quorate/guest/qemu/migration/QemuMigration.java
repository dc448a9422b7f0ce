package org.quorate.guest.qemu.migration;

import jakarta.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.guest.GuestException;
import org.quorate.guest.GuestSpec;
import org.quorate.guest.qemu.Freeze;
import org.quorate.guest.qemu.Hardware;
import org.quorate.guest.qemu.Launch;
import org.quorate.guest.qemu.Machines;
import org.quorate.guest.qemu.Monitor;
import org.quorate.guest.qemu.OpenDisks;
import org.quorate.guest.qemu.Qmp;
import org.quorate.guest.qemu.config.Tpm;
import org.quorate.spi.guest.GuestRuntime;
import org.quorate.spi.guest.LiveMigration;

/** Migrates virtual machines through {@link Monitor#MIGRATION}. */
@Component(property = GuestRuntime.TYPE + "=qemu")
public final class QemuMigration implements LiveMigration {
    private static final Set<String> IDLE = Set.of("none", "completed", "failed", "cancelled");
    private static final String FROZEN = "frozen";
    private static final Duration CANCEL_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration POLL = Duration.ofMillis(20);

    private final Machines machines;

    /** Creates the plugin. */
    @Activate
    public QemuMigration(@Reference Machines machines) {
        this.machines = machines;
    }

    @Override
    public Map<String, String> describe(long id) throws GuestException, InterruptedException {
        try {
            var description = new HashMap<>(machines.hardware(id).describe());
            if (Freeze.isPending(machines.files(id))) {
                description.put(FROZEN, "1");
            }
            return description;
        } catch (IOException e) {
            throw failure(id, e);
        }
    }

    @Override
    public Optional<Map<String, Path>> disks(long id) throws GuestException, InterruptedException {
        try (var qmp = machines.monitor(id)) {
            var disks = new TreeMap<>(OpenDisks.of(qmp, machines.pid(id).orElse(0)));
            var tpm = machines.files(id).tpmState();
            if (Files.isSymbolicLink(tpm)) {
                disks.put(Tpm.KEY, Files.readSymbolicLink(tpm));
            }
            return Optional.of(disks);
        } catch (IOException e) {
            throw failure(id, e);
        }
    }

    @Override
    public Incoming receive(GuestSpec guest, Map<String, String> description, Set<String> disks, Consumer<String> log)
            throws GuestException, InterruptedException {
        try {
            machines.launch(guest, Launch.incoming(Hardware.parse(description)), log);
            if (description.containsKey(FROZEN)) {
                Freeze.thawInBackground(machines.files(guest.id()));
            }
            return IncomingMachine.listen(guest.id(), machines, disks);
        } catch (IOException e) {
            throw failure(guest.id(), e);
        }
    }

    @Override
    public Outgoing send(long id, Map<String, String> settings, long bytesPerSecond, Consumer<String> log)
            throws GuestException, InterruptedException {
        try {
            return new OutgoingMachine(
                    id, machines.monitor(id, Monitor.MIGRATION), machines.files(id), settings, bytesPerSecond, log);
        } catch (IOException e) {
            throw failure(id, e);
        }
    }

    @Override
    public void keep(long id, boolean run) throws GuestException, InterruptedException {
        try {
            if (machines.pid(id).isEmpty()) {
                return;
            }
            try (var qmp = machines.monitor(id, Monitor.MIGRATION)) {
                if (qmp.status().equals("inmigrate")) {
                    throw new IOException("its state has not arrived completely; stop it");
                }
                cancel(qmp);
                // A mirror must not outlive its target, or the guest's writes could fail or wait for it.
                Mirrors.abort(qmp);
                if (run && !qmp.status().equals("running")) {
                    qmp.execute("cont");
                }
            }
        } catch (IOException e) {
            throw failure(id, e);
        }
    }

    @Override
    public void discard(long id) throws GuestException, InterruptedException {
        machines.discardCopy(id);
    }

    private static void cancel(Qmp qmp) throws IOException, InterruptedException {
        long deadline = System.nanoTime() + CANCEL_TIMEOUT.toNanos();
        while (!IDLE.contains(qmp.execute("query-migrate").asJsonObject().getString("status", "none"))
                || qmp.status().equals("finish-migrate")) {
            if (deadline - System.nanoTime() < 0) {
                throw new IOException(
                        "QEMU has not cancelled the migration within " + CANCEL_TIMEOUT.toSeconds() + " s");
            }
            qmp.execute("migrate_cancel");
            qmp.awaitEvent("MIGRATION", POLL);
        }
    }

    static void setCapabilities(Qmp qmp, Map<String, Boolean> capabilities) throws IOException, InterruptedException {
        var list = capabilities.entrySet().stream()
                .map(entry -> Map.of("capability", entry.getKey(), "state", entry.getValue()))
                .toList();
        qmp.execute("migrate-set-capabilities", Map.of("capabilities", list));
    }

    /** Omits the description of the state, about 100 KiB for debugging that QEMU would send during the pause. Both sides must agree. */
    static void omitDescription(Qmp qmp) throws IOException, InterruptedException {
        qmp.execute("qom-set", Map.of("path", "/machine", "property", "suppress-vmdesc", "value", true));
    }

    static Instant time(JsonObject event) {
        var stamp = event.getJsonObject("timestamp");
        return Instant.ofEpochSecond(stamp.getJsonNumber("seconds").longValue(), 1000L * stamp.getInt("microseconds"));
    }

    static GuestException failure(long id, IOException cause) {
        return new GuestException(GuestException.Kind.FAILED, "VM " + id + ": " + cause.getMessage(), cause);
    }
}
