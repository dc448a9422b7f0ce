package org.quorate.guest.qemu.migration;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import org.quorate.guest.GuestException;
import org.quorate.guest.qemu.MachineFiles;
import org.quorate.guest.qemu.Machines;
import org.quorate.guest.qemu.Monitor;
import org.quorate.guest.qemu.Qmp;
import org.quorate.spi.guest.LiveMigration;

/**
 * A QEMU process that receives a VM. It opens each disk to fill a second time, and exports that node over NBD. The guest's own nodes stay
 * inactive, as on shared storage. They may have an I/O thread, with which QEMU 7.2 aborts when a client leaves, and may ignore discards.
 */
final class IncomingMachine implements LiveMigration.Incoming {
    private static final int MAX_LOG_BYTES = 1000;

    private final long id;
    private final MachineFiles files;
    private final Qmp qmp;
    private final Set<String> disks;

    private IncomingMachine(long id, MachineFiles files, Qmp qmp, Set<String> disks) {
        this.id = id;
        this.files = files;
        this.qmp = qmp;
        this.disks = disks;
    }

    static IncomingMachine listen(long id, Machines machines, Set<String> disks)
            throws IOException, InterruptedException {
        var machine = new IncomingMachine(id, machines.files(id), machines.monitor(id, Monitor.MIGRATION), disks);
        try {
            machine.listen();
            return machine;
        } catch (IOException | InterruptedException | RuntimeException e) {
            machine.close();
            throw e;
        }
    }

    private void listen() throws IOException, InterruptedException {
        // With late activation, the source can take its shared disks back for as long as this process is paused.
        QemuMigration.setCapabilities(qmp, Map.of("events", true, "late-block-activate", true));
        QemuMigration.omitDescription(qmp);
        if (!disks.isEmpty()) {
            var address =
                    Map.of("type", "unix", "data", Map.of("path", disksSocket().toString()));
            qmp.execute("nbd-server-start", Map.of("addr", address));
        }
        for (var key : disks) {
            var name = Mirrors.name(key);
            qmp.execute("blockdev-add", BlockNode.reopen(qmp, key, name));
            qmp.execute(
                    "block-export-add",
                    Map.of("type", "nbd", "id", name, "name", key, "node-name", name, "writable", true));
        }
        qmp.execute("migrate-incoming", Map.of("uri", "unix:" + socket(LiveMigration.MEMORY)));
    }

    @Override
    public Path socket(String stream) {
        return stream.equals(LiveMigration.MEMORY) ? files.directory().resolve("incoming") : disksSocket();
    }

    private Path disksSocket() {
        return files.directory().resolve("mirrors");
    }

    @Override
    public boolean awaitLoaded(Duration timeout) throws GuestException, InterruptedException {
        try {
            var end = qmp.awaitEvent(
                    event -> event.getString("event").equals("MIGRATION")
                            && Set.of("completed", "failed")
                                    .contains(event.getJsonObject("data").getString("status")),
                    timeout);
            if (end.isEmpty()) {
                return false;
            }
            if (end.get().getJsonObject("data").getString("status").equals("failed")) {
                throw new IOException("QEMU cannot load the state");
            }
            if (!disks.isEmpty()) {
                qmp.execute("nbd-server-stop");
            }
            for (var key : disks) {
                qmp.execute("blockdev-del", Map.of("node-name", Mirrors.name(key)));
            }
            return true;
        } catch (IOException e) {
            throw QemuMigration.failure(id, new IOException(e.getMessage() + errors(), e));
        }
    }

    private String errors() {
        try (var log = Files.newInputStream(files.log())) {
            var text = new String(log.readNBytes(MAX_LOG_BYTES), UTF_8).strip().replace('\n', ' ');
            return text.isEmpty() ? "" : ": " + text;
        } catch (IOException _) {
            return "";
        }
    }

    @Override
    public Instant resume() throws GuestException, InterruptedException {
        try {
            qmp.execute("cont");
            return qmp.awaitEvent("RESUME", Duration.ofSeconds(1))
                    .map(QemuMigration::time)
                    .orElseGet(Instant::now);
        } catch (IOException e) {
            throw QemuMigration.failure(id, e);
        }
    }

    @Override
    public void close() {
        qmp.close();
    }
}
