package org.quorate.integration.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.json.Json;
import jakarta.json.JsonString;
import java.io.StringReader;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.integration.corosync.Command;

/** Clients that were written for Proxmox VE, against a node that has the files of a Proxmox VE site. */
@Tag("system")
class ProxmoxClientsTest {
    private static final Path CLIENTS = Path.of("src/test/clients").toAbsolutePath();

    @TempDir
    static Path folder;

    private static DemoServer demo;

    @BeforeAll
    static void start() throws Exception {
        Requires.mount();
        demo = DemoServer.start(folder);
        var storage = Files.createDirectories(folder.resolve("storage"));
        Files.writeString(
                Files.createDirectories(storage.resolve("template/iso")).resolve("debian.iso"), "image");
        var site = CLIENTS.resolve("site");
        try (var files = Files.walk(site)) {
            for (var file : files.filter(Files::isRegularFile).toList()) {
                var target = folder.resolve("n1/pve").resolve(site.relativize(file));
                Files.createDirectories(target.getParent());
                Files.writeString(target, Files.readString(file).replace("@DIRECTORY@", storage.toString()));
            }
        }
        // The first requests load the server's classes, and proxmoxer waits only 5 s.
        try (var api = demo.login()) {
            Replay.run(api, "GET version -> version\nGET access/users -> []");
        }
    }

    @AfterAll
    static void stop() throws Exception {
        if (Files.exists(folder.resolve("n1"))) {
            DemoServer.stop(folder);
        }
    }

    private static String run(String... words) {
        var command = new ArrayList<>(List.of(
                "env",
                "HOME=" + folder,
                "LC_ALL=C.UTF-8",
                "ANSIBLE_REMOTE_TMP=" + folder.resolve("ansible"),
                "ANSIBLE_INVENTORY_ANY_UNPARSED_IS_FAILED=1",
                "NO_PROXY=" + demo.host(),
                "REQUESTS_CA_BUNDLE=" + demo.authority(),
                "PROXMOX_URL=https://" + demo.address(),
                "PROXMOX_USER=root@pam",
                "PROXMOX_PASSWORD=" + demo.password()));
        command.addAll(List.of(words));
        return new Command(command).output();
    }

    private static void requireProxmoxer() {
        if (!Files.isDirectory(Path.of("/usr/lib/python3/dist-packages/proxmoxer"))) {
            Requires.skip("not installed: python3-proxmoxer");
        }
    }

    @Test
    void proxmoxerReadsWritesAndLogsIn() {
        requireProxmoxer();
        Requires.programs("oathtool");
        var script = CLIENTS.resolve("proxmoxer_client.py").toString();
        assertThat(run("/usr/bin/python3", script, demo.address(), demo.password()))
                .contains("Ran 7 tests", "OK");
    }

    @Test
    void theAnsibleInventoryHasTheGuestsWithTheirFacts() throws Exception {
        Requires.programs("ansible-inventory");
        var output = folder.resolve("inventory.json");
        run(
                "ansible-inventory",
                "-i",
                CLIENTS.resolve("site.proxmox.yml").toString(),
                "--list",
                "--output",
                output.toString());

        try (var reader = Json.createReader(new StringReader(Files.readString(output)))) {
            var inventory = reader.readObject();
            assertThat(inventory
                            .getValue("/proxmox_pool_web/hosts")
                            .asJsonArray()
                            .getValuesAs(JsonString::getString))
                    .containsExactlyInAnyOrder("shop", "proxy");
            assertThat(inventory.getValue("/proxmox_nodes/hosts")).hasToString("[\"n1\"]");
            assertThat(inventory.getValue("/_meta/hostvars/shop").toString())
                    .contains(
                            "\"proxmox_snapshots\":[\"before-upgrade\"]",
                            "\"proxmox_tags_parsed\":[\"prod\",\"web\"]",
                            "\"bridge\":\"vmbr0\"");
            assertThat(inventory.getValue("/_meta/hostvars/proxy").toString())
                    .contains("\"apparmor.profile\":\"generated\"", "\"proxmox_memory\":256");
        }
    }

    @Test
    void theAnsibleInfoModulesDescribeTheSite() {
        requireProxmoxer();
        Requires.programs("ansible-playbook");
        assertThat(run(
                        "ansible-playbook",
                        "-i",
                        "localhost,",
                        "-c",
                        "local",
                        CLIENTS.resolve("info-modules.yml").toString()))
                .contains("ok=6", "failed=0");
    }

    @Test
    void ansibleTakesAnImageToARunningVmAndASecondRunChangesNothing() throws Exception {
        requireProxmoxer();
        Requires.programs("ansible-playbook", "qemu-img", "qemu-system-x86_64");
        // The boot sector waits for the ACPI power button, and then powers off.
        var sector = ByteBuffer.allocate(1 << 20)
                .put(HexFormat.of().parseHex("ba0206b80001effbf4ba0006edf6c40174f5ba0406b80020eff4"))
                .putShort(510, (short) 0x55aa);
        var raw = Files.write(folder.resolve("cloud.raw"), sector.array()).toString();
        run(
                "qemu-img",
                "convert",
                "-f",
                "raw",
                "-O",
                "qcow2",
                raw,
                folder.resolve("cloud.img").toString());
        var config = folder.resolve("n1/pve/nodes/n1/qemu-server/901.conf");
        var disk = folder.resolve("storage/images/901/vm-901-disk-0.qcow2");
        var pid = folder.resolve("n1/run/qemu/901/pid");

        assertThat(provision("untagged")).contains("changed=6");
        var stored = Files.readString(config);
        assertThat(stored)
                .contains(
                        "name: web1\n",
                        "memory: 48\n",
                        "protection: 1\n",
                        "tags: prod;web\n",
                        "ciuser: deploy\n",
                        "cipassword: $5$",
                        "sshkeys: ssh-ed25519%20",
                        "scsi0: local:901/vm-901-disk-0.qcow2,iothread=1,size=1G\n")
                .doesNotContain("template", "900-", "secret", "lock");
        run("qemu-img", "compare", "-U", raw, disk.toString());
        assertThat(disk.resolveSibling("vm-901-cloudinit.raw"))
                .content(StandardCharsets.ISO_8859_1)
                .contains("#cloud-config", "web1", "deploy");
        var process = Files.readString(pid);
        var written = Files.getLastModifiedTime(config);

        assertThat(provision("untagged")).contains("changed=1").containsPattern("\\[configure].*\nchanged");
        assertThat(config).hasContent(stored);
        assertThat(Files.getLastModifiedTime(config)).isEqualTo(written);
        assertThat(pid).hasContent(process);

        assertThat(provision("delete"))
                .contains("changed: [localhost] => (item=first)", "ok: [localhost] => (item=second)");
        assertThat(List.of(config, disk, disk.resolveSibling("vm-901-cloudinit.raw")))
                .noneMatch(Files::exists);
        assertThat(Program.ofDistribution()
                        .run("qm", "--home", folder.resolve("n1").toString(), "destroy", "900")
                        .exitCode())
                .isZero();
        Files.delete(folder.resolve("storage/template/iso/cloud.img"));
    }

    private static String provision(String tags) {
        return run(
                "ansible-playbook",
                "-i",
                "localhost,",
                "-c",
                "local",
                "--tags",
                tags,
                "-e",
                "image=" + folder.resolve("cloud.img"),
                CLIENTS.resolve("provision.yml").toString());
    }

    /** These programs are not packaged, so their calls are replayed. */
    @ParameterizedTest
    @ValueSource(strings = {"prometheus-pve-exporter", "home-assistant", "terraform-bpg"})
    void replayedCallsGetRepliesOfTheRightTypes(String client) throws Exception {
        try (var api = demo.login()) {
            Replay.run(api, Files.readString(CLIENTS.resolve("replays/" + client + ".txt")));
        }
    }
}
