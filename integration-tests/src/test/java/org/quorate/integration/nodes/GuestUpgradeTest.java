package org.quorate.integration.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs VMs in a cluster that is being upgraded from release 0.2.0, whose VMs have another hardware layout. */
@Tag("system")
@Tag("safety")
class GuestUpgradeTest {
    private static final int NETWORK = 154;
    private static final String VM =
            " --memory 64 --kvm 0 --machine q35 --ostype l26 --scsihw virtio-scsi-single --scsi0 common:0.01";

    private final Path directory;
    private final BareMachines machines;
    private final Program released = Releases.program("0.2.0");
    private final Set<Integer> upgraded = new HashSet<>();

    GuestUpgradeTest(@TempDir Path directory) {
        this.directory = directory;
        machines = new BareMachines(directory, NETWORK);
    }

    @AfterEach
    void stop() throws IOException {
        machines.close();
        for (int node = 1; node <= 3; node++) {
            for (int id = 100; id <= 103; id++) {
                if (Files.exists(pidFile(node, id))) {
                    ProcessHandle.of(pid(node, id))
                            .filter(process ->
                                    process.info().commandLine().orElse("").contains(directory + "/"))
                            .ifPresent(ProcessHandle::destroyForcibly);
                }
            }
        }
    }

    @Test
    void vmsKeepTheHardwareThatTheyHaveRunWith() throws Exception {
        Requires.programs("qemu-system-x86_64", "qemu-img");
        startReleasedCluster();
        var iso = Files.createDirectories(machines.home(1).resolve("disks/var/lib/vz/template/iso"));
        Files.write(iso.resolve("a.iso"), new byte[1 << 16]);
        qm(1, "create 100 --start 1 --cdrom local:iso/a.iso" + VM);
        qm(1, "create 101" + VM);
        qm(3, "create 102 --start 1 --bios ovmf --efidisk0 common:1,efitype=4m" + VM);
        qm(3, "create 103 --start 1" + VM);

        upgrade(2);
        qm(3, "migrate 102 n2 --online");
        assertThat(layout(2, 102)).as("after a live migration from the release").isEqualTo("0.2");
        qm(2, "migrate 102 n3 --online");
        qm(3, "stop 102");

        upgrade(1);
        qm(1, "start 101");
        assertThat(layout(1, 101)).as("a VM that the release has not run").isEqualTo("proxmox");
        long pid = pid(1, 101);
        var refused = attempt(1, "migrate 101 n3 --online");
        assertThat(refused.exitCode()).isNotZero();
        assertThat(refused.output()).contains("machine type or accelerator is not supported");
        assertThat(qm(1, "status 101")).contains("running");
        assertThat(pid(1, 101)).isEqualTo(pid);
        qm(1, "migrate 101 n2 --online");
        assertThat(layout(2, 101)).isEqualTo("proxmox");

        assertThat(attempt(1, "migrate 100 n2 --online").output()).contains("a.iso");
        qm(1, "set 100 --cdrom none");
        qm(1, "migrate 100 n2 --online");
        qm(2, "stop 100");
        qm(2, "start 100");
        assertThat(layout(2, 100)).as("after a restart on another node").isEqualTo("0.2");

        // HA recovers a VM in the same way: it moves the file, and starts the VM.
        Await.match("^0\\.2\n", () -> machines.shell(2, "tree:cat qemu-layout/103"));
        machines.kill(3);
        ProcessHandle.of(pid(3, 103)).orElseThrow().destroyForcibly();
        machines.awaitVotes(2, 3, 2);
        Await.until(
                "the file is moved",
                () -> machines.shell(2, "tree:mv nodes/n3/qemu-server/103.conf nodes/n2/qemu-server/103.conf")
                        .isEmpty());
        qm(2, "start 103");
        assertThat(layout(2, 103)).as("after its node has failed").isEqualTo("0.2");

        assertThat(machines.shell(2, "tree:put qemu-layout/103 proxmox")).isEmpty();
        qm(2, "stop 103");
        qm(2, "start 103");
        assertThat(layout(2, 103)).as("the operator's choice").isEqualTo("proxmox");

        qm(2, "stop 100");
        qm(2, "destroy 100");
        qm(2, "create 100 --start 1 --bios ovmf --efidisk0 common:1" + VM);
        assertThat(layout(2, 100)).as("a new VM with the same ID").isEqualTo("proxmox");
        assertThat(qm(2, "config 100"))
                .containsPattern("meta: creation-qemu=\\d+\\.\\d+\\.\\d+,ctime=\\d+")
                .contains("efitype=4m,size=528K");
    }

    private void startReleasedCluster() throws Exception {
        for (int node = 1; node <= 3; node++) {
            machines.install(node, released);
            var etc = Files.createDirectories(machines.home(node).resolve("etc"));
            Files.writeString(etc.resolve("quorate.json"), "{\"org.quorate.storage\": {\"local.root\": \"disks\"}}");
        }
        machines.done(1, "create", "upgrade", "--name", "n1", "--link0", machines.address(0, 1));
        machines.start(1);
        machines.awaitVotes(1, 1);
        machines.join(2);
        machines.join(3);
        var storages =
                "dir: local\n\tpath /var/lib/vz\n\tcontent iso\n\ndir: common\n\tpath %s\n\tcontent images\n\tshared 1\n"
                        .formatted(Files.createDirectory(directory.resolve("common")));
        var input =
                Files.writeString(directory.resolve("storage.cfg"), storages).toFile();
        Await.until(
                "the storages are defined",
                () -> released.run(input, "shell", "--home", machines.home(1).toString(), "-c", "tree:put storage.cfg")
                                .exitCode()
                        == 0);
    }

    private void upgrade(int node) throws Exception {
        machines.stop(node);
        machines.install(node, Program.ofDistribution());
        upgraded.add(node);
        machines.start(node);
        machines.awaitVotes(node, 3);
        Await.until(
                "n" + node + " accepts a write",
                () -> machines.shell(node, "tree:put probe text").isEmpty());
        Await.until("n" + node + " manages guests", () -> attempt(node, "list").exitCode() == 0);
    }

    /** Derives the layout from the devices of the process. */
    private String layout(int node, int id) throws IOException {
        var arguments = Files.readString(Path.of("/proc/" + pid(node, id) + "/cmdline"));
        return arguments.contains("device_id=drive-scsi0") ? "proxmox" : "0.2";
    }

    private Path pidFile(int node, int id) {
        return machines.home(node).resolve("run/qemu/" + id + "/pid");
    }

    private long pid(int node, int id) throws IOException {
        return Long.parseLong(Files.readString(pidFile(node, id)).strip());
    }

    private String qm(int node, String arguments) throws IOException, InterruptedException {
        var result = attempt(node, arguments);
        assertThat(result.exitCode())
                .as("qm %s on n%d: %s", arguments, node, result)
                .isZero();
        return result.output();
    }

    private Program.Result attempt(int node, String arguments) throws IOException, InterruptedException {
        var words = new ArrayList<>(List.of("qm", "--home", machines.home(node).toString()));
        words.addAll(List.of(arguments.split(" ")));
        var result = (upgraded.contains(node) ? Program.ofDistribution() : released).run(words.toArray(String[]::new));
        System.out.print("n" + node + "$ qm " + arguments + "\n" + result.output());
        return result;
    }
}
