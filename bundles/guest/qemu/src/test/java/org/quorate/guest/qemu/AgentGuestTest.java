package org.quorate.guest.qemu;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.quorate.guest.qemu.TinyGuest.ID;
import static org.quorate.guest.qemu.TinyGuest.TIMEOUT;
import static org.quorate.guest.qemu.TinyGuest.spec;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.access.Caller;
import org.quorate.guest.GuestSpec;
import org.quorate.guest.qemu.config.VmConfig;
import org.quorate.guest.qemu.operations.AgentOperations;
import org.quorate.guest.qemu.replication.QemuImages;
import org.quorate.node.NodeIdentity;
import org.quorate.plugin.kit.MemoryTree;
import org.quorate.spi.guest.DiskImages;
import org.quorate.spi.guest.DiskSnapshot;
import org.quorate.spi.operation.Vmid;
import org.quorate.storage.Volume;
import org.quorate.tree.ClusterTree;

/** Boots Debian's kernel with the real guest agent, once. */
@Tag("system")
@Timeout(180)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class AgentGuestTest {
    private static final Vmid VM = new Vmid(ID);

    @TempDir
    private static Path directory = Path.of("");

    private final Machines machines = machines();
    private final QemuRuntime runtime = new QemuRuntime(machines);
    private final AgentOperations operations;

    AgentGuestTest() throws Exception {
        var tree = new MemoryTree(Instant::now);
        tree.makeFolders("nodes/n1/qemu-server");
        ClusterTree.await(tree.put("nodes/n1/qemu-server/100.conf", new byte[0]));
        operations = new AgentOperations(new NodeIdentity(1, "n1"), tree, machines);
    }

    private static <T> T fake(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }

    private static Machines machines() {
        return Machines.standalone(directory, Optional.of(Accelerator.TCG));
    }

    private static Volume disk() {
        return TinyGuest.volume(directory.resolve("disk"), "raw");
    }

    private static GuestSpec guest(String name) {
        return spec(
                """
                name: %2$s
                memory: 256
                agent: 1
                vga: none
                virtio0: test:disk
                scsihw: virtio-scsi-pci
                scsi0: test:vm-100-cloudinit,media=cdrom
                args: -kernel %1$s/vmlinuz -initrd %1$s/initrd -append 'console=ttyS0 quiet mitigations=off cryptomgr.notests no_timer_check'
                """.formatted(directory, name),
                Map.of("virtio0", disk(), "scsi0", TinyGuest.volume(directory.resolve("seed"), "qcow2")));
    }

    @BeforeAll
    static void boot() throws Exception {
        TinyGuest.requireQemu();
        TinyGuest.requireProgram("genisoimage");
        TinyGuest.script("agent-guest", directory);
        BusyGuest.empty(directory.resolve("seed"), "qcow2", 4 << 20);
        machines().launch(guest("first"), Launch.running(), _ -> {});
        Agent.connect(machines().files(ID), TIMEOUT).close();
    }

    @AfterAll
    static void stop() throws Exception {
        machines().stop(ID);
    }

    @Test
    void anAuditorReadsTheAddressesButCannotFreezeOrShutDown() throws Exception {
        assertThat(ask("Audit", "network-get-interfaces")).contains("\"ip-address\": \"192.0.2.7\"", "\"prefix\": 24");
        assertThat(ask("Audit", "get-host-name")).contains("inside");
        assertThat(ask("Audit", "info")).contains("guest-ping");
        assertThat(ask("Audit", "ping")).isEmpty();
        for (var command : List.of("fsfreeze-freeze", "shutdown")) {
            assertThatThrownBy(() -> ask("Audit", command)).hasMessageContaining("Permission check failed");
        }
    }

    @Test
    void aSnapshotHasWhatWasOnlyInTheGuestsCache() throws Exception {
        shell("echo unsynced-text >/disk/file");
        try (var snapshot = capture()) {
            assertThat(snapshot.notes())
                    .containsExactly("froze the guest's file systems", "thawed the guest's file systems");
            assertThat(status()).isEqualTo("thawed");
            var image = snapshot.image("virtio0");
            var content = new String(image.read(0, 4 << 20), ISO_8859_1)
                    + new String(image.read(4 << 20, 4 << 20), ISO_8859_1);
            assertThat(content.indexOf("unsynced-text")).isPositive();
        }
    }

    @Test
    void aSnapshotDoesNotEndTheOperatorsFreeze() throws Exception {
        assertThat(ask("FileSystemMgmt", "fsfreeze-freeze")).isEqualTo("1");
        capture().close();
        assertThat(ask("FileSystemMgmt", "fsfreeze-thaw")).isEqualTo("1");
    }

    /** Freezes the guest, and waits to be killed. */
    static final class DyingNode {
        private DyingNode() {}

        public static void main(String[] arguments) throws Exception {
            new Freeze(new MachineFiles(Path.of(arguments[0])), System.out::println).begin();
            System.exit(System.in.read());
        }
    }

    @Test
    void theGuestIsThawedIfTheNodeDiesAndStaysDown() throws Exception {
        var node = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        DyingNode.class.getName(),
                        machines.files(ID).directory().toString())
                .start();
        try {
            assertThat(node.inputReader(UTF_8).readLine()).startsWith("froze");
            assertThat(status()).isEqualTo("frozen");
        } finally {
            node.destroyForcibly();
        }
        await(() -> status().equals("thawed") && !Freeze.isPending(machines.files(ID)));
    }

    @Test
    void theGuestSeesARegeneratedDriveAndAGrownDisk() throws Exception {
        var read = "mount -r -t iso9660 /dev/sr0 /cd && cat /cd/user-data && umount /cd";
        assertThat(shell(read)).contains("first");
        new CloudInitDrive(guest("second"), new VmConfig(guest("second"))).update(machines, _ -> {});
        await(() -> shell(read).contains("second"));

        try (var _ = capture()) {
            runtime.resize(guest("second"), "virtio0", 16 << 20, _ -> {});
        }
        await(() -> shell("cat /sys/block/vda/size").equals("32768\n"));
    }

    @Test
    void theMemoryIsWhatTheGuestReports() throws Exception {
        var process = machines.launched(ID).orElseThrow();
        await(() -> runtime.activity(ID).orElseThrow().counters().getOrDefault("mem", Long.MAX_VALUE)
                < MemoryUse.resident(process) - (16 << 20));
        assertThat(MemoryUse.resident(process)).isBetween(32L << 20, 255L << 20);
    }

    @Test
    @Order(Integer.MAX_VALUE)
    void aGuestWithoutAPowerButtonShutsDown() throws Exception {
        assertThat(runtime.shutdown(ID, TIMEOUT)).isTrue();
        assertThatThrownBy(this::status).hasMessage("VM 100 is not running");
    }

    private DiskSnapshot capture() throws Exception {
        return new QemuImages(machines)
                .capture(ID, "100-0", List.of(new DiskImages.Source("virtio0", disk(), "", directory)));
    }

    private String status() throws Exception {
        return ask("Audit", "fsfreeze-status");
    }

    private String ask(String privilege, String command) throws Exception {
        var caller = fake(
                Caller.class,
                (_, _, asked) -> List.of(asked).equals(List.of("VM.GuestAgent." + privilege, "/vms/100")));
        return AgentOperations.text(operations.control(new AgentOperations.Request(caller, VM, command)))
                .output()
                .strip();
    }

    private String shell(String script) throws Exception {
        long pid = operations
                .exec(VM, List.of("/bin/sh", "-s"), Optional.of(script))
                .pid();
        var output = new StringBuilder();
        await(() -> {
            var status = operations.execStatus(VM, pid);
            status.output().ifPresent(output::append);
            return status.exited() && status.exitcode().isPresent();
        });
        return output.toString();
    }

    /** Polls until the test's timeout. */
    private static void await(Callable<Boolean> condition) throws Exception {
        while (!condition.call()) {
            Thread.sleep(20);
        }
    }
}
