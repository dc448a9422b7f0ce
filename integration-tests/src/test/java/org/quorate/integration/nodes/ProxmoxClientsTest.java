package org.quorate.integration.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.json.Json;
import jakarta.json.JsonString;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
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

    /** These programs are not packaged, so their calls are replayed. */
    @ParameterizedTest
    @ValueSource(strings = {"prometheus-pve-exporter", "home-assistant", "terraform-bpg"})
    void replayedCallsGetRepliesOfTheRightTypes(String client) throws Exception {
        try (var api = demo.login()) {
            Replay.run(api, Files.readString(CLIENTS.resolve("replays/" + client + ".txt")));
        }
    }
}
