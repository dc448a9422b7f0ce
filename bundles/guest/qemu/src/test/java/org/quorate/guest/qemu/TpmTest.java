package org.quorate.guest.qemu;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.quorate.guest.qemu.TinyGuest.ID;
import static org.quorate.guest.qemu.TinyGuest.TIMEOUT;
import static org.quorate.guest.qemu.TinyGuest.spec;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.guest.GuestSpec;
import org.quorate.guest.qemu.migration.QemuMigration;
import org.quorate.guest.qemu.replication.QemuImages;
import org.quorate.spi.guest.DiskImages;
import org.quorate.spi.guest.LiveMigration;
import org.quorate.storage.Volume;

/** Stores indexes in a real swtpm, through the registers of the VM's TPM. */
@Tag("system")
@Timeout(180)
class TpmTest {
    private final Path directory;

    TpmTest(@TempDir Path directory) {
        this.directory = directory;
    }

    @BeforeAll
    static void requirePrograms() {
        TinyGuest.requireQemu();
        TinyGuest.requireProgram("swtpm_setup");
    }

    @AfterEach
    void stop() throws Exception {
        node("a").stop(ID);
        node("b").stop(ID);
    }

    /** Returns a new instance each time, as after a restart of the node. */
    private Machines node(String name) {
        return Machines.standalone(directory.resolve(name), Optional.of(Accelerator.TCG));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theStateSurvivesAFailedAndACompletedMigration(boolean shared) throws Exception {
        var state = empty("a,state");
        start("a", state);
        var copy = shared ? state : TinyGuest.volume(Files.copy(state.path(), directory.resolve("copy")), "raw");
        assertThat(new QemuMigration(node("a")).disks(ID).orElseThrow()).containsEntry("tpmstate0", state.path());
        migrate(copy, "a");
        define("a", 1);
        new QemuMigration(node("b")).discard(ID);

        migrate(copy, "b");
        if (shared) {
            define("b", 2);
        }
        new QemuMigration(node("a")).discard(ID);
        new QemuMigration(node("b")).discard(ID); // a crash

        start("b", copy);
        assertThat(has("b", 1)).isTrue();
        assertThat(has("b", 2)).isEqualTo(shared);
    }

    @Test
    void aSnapshotHasTheStateOfItsMomentAndTheEmulatorEndsWithQemu() throws Exception {
        var state = empty("state");
        start("a", state);
        define("a", 1);
        var replica = directory.resolve("replica");
        try (var snapshot = new QemuImages(node("a"))
                .capture(ID, "100-0", List.of(new DiskImages.Source("tpmstate0", state, "", directory)))) {
            define("a", 2);
            Files.write(replica, snapshot.image("tpmstate0").read(0, 4 << 20));
            snapshot.verify();
        }
        var emulator = new TpmEmulator(node("a").files(ID)).process().orElseThrow();
        node("a").launched(ID).orElseThrow().handle().destroyForcibly();
        assertThat(emulator.awaitExit(TIMEOUT)).isTrue();

        start("b", TinyGuest.volume(replica, "raw"));
        assertThat(has("b", 1)).isTrue();
        assertThat(has("b", 2)).isFalse();
    }

    @Test
    void aFailedStartLeavesNoEmulatorAndOtherDataIsNotFormatted() throws Exception {
        var broken = spec("tpmstate0: test:t\nargs: -unknown", Map.of("tpmstate0", empty("state")));
        assertThatThrownBy(() -> node("a").launch(broken, Launch.running(), _ -> {}))
                .hasMessageContaining("-unknown");
        assertThat(ProcessHandle.allProcesses())
                .noneMatch(process -> process.info().commandLine().orElse("").contains(directory.toString()));

        var data = TinyGuest.volume(Files.writeString(directory.resolve("data"), "data"), "raw");
        assertThatThrownBy(() -> start("a", data)).hasMessageContaining("neither empty nor");
        assertThat(data.path()).hasContent("data");
    }

    private Volume empty(String name) throws Exception {
        return BusyGuest.empty(directory.resolve(name), "raw", 4 << 20);
    }

    private GuestSpec guest(String node, Volume state) throws IOException {
        return spec(
                "ide0: test:d\ntpmstate0: test:t,version=v2.0\nargs: -qtest-log none -qtest unix:" + registers(node)
                        + ",server=on,wait=off",
                Map.of("tpmstate0", state, "ide0", TinyGuest.disk(directory.resolve("disk-" + node))));
    }

    private Path registers(String node) {
        return node(node).files(ID).directory().resolve("qtest");
    }

    private void start(String node, Volume state) throws Exception {
        node(node).launch(guest(node, state), Launch.running(), _ -> {});
        TinyGuest.awaitTick(node(node));
    }

    private void migrate(Volume target, String winner) throws Exception {
        var sender = new QemuMigration(node("a"));
        try (var incoming = new QemuMigration(node("b"))
                        .receive(guest("b", target), sender.describe(ID), Set.of(), _ -> {});
                var outgoing = sender.send(ID, Map.of(), 0, _ -> {})) {
            outgoing.transfer(incoming.socket(LiveMigration.MEMORY));
            assertThat(incoming.awaitLoaded(TIMEOUT)).isTrue();
        }
        new QemuMigration(node(winner)).keep(ID, true);
    }

    /** Sends TPM2_NV_DefineSpace, with the owner's empty password. */
    private void define(String node, int index) throws Exception {
        var command =
                "8002 0000002d 0000012a 40000001 00000009 400000090000000000 0000 000e 0100000%d 000b 00020002 0000 0800";
        assertThat(send(node, command.formatted(index))).isZero();
    }

    /** Sends TPM2_NV_ReadPublic. */
    private boolean has(String node, int index) throws Exception {
        return send(node, "8001 0000000e 00000169 0100000" + index) == 0;
    }

    /** Runs a command through the FIFO interface, and returns its response code. */
    private int send(String node, String command) throws Exception {
        try (var bus = LineSocket.connect(registers(node), System.nanoTime() + TIMEOUT.toNanos())) {
            access(bus, "writeb 0xfed40000 0x02"); // request the locality
            access(bus, "writeb 0xfed40018 0x40"); // ready
            for (byte next : HexFormat.of().parseHex(command.replace(" ", ""))) {
                access(bus, "writeb 0xfed40024 " + Byte.toUnsignedInt(next));
            }
            access(bus, "writeb 0xfed40018 0x20"); // go
            while ((access(bus, "readb 0xfed40018") & 0x10) == 0) {
                Thread.onSpinWait();
            }
            int code = 0;
            for (int position = 0; position < 10; position++) {
                code = (code << 8) | access(bus, "readb 0xfed40024");
            }
            return code;
        }
    }

    private static int access(LineSocket bus, String request) throws Exception {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        bus.write((request + "\n").getBytes(UTF_8), deadline);
        var reply = bus.readLine(deadline);
        return reply.equals("OK") ? 0 : Integer.decode(reply.substring("OK ".length()));
    }
}
