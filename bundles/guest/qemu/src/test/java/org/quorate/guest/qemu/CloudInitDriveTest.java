package org.quorate.guest.qemu;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.quorate.guest.qemu.TinyGuest.TIMEOUT;
import static org.quorate.guest.qemu.TinyGuest.spec;

import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.guest.qemu.cloudinit.InstanceIds;
import org.quorate.guest.qemu.config.VmConfig;
import org.quorate.plugin.kit.MemoryTree;
import org.quorate.storage.Volume;

/** Writes real images, and gives one to Debian's cloud-init. */
@Tag("system")
class CloudInitDriveTest {
    private static final String FOREIGN_ID = "0123456789abcdef0123456789abcdef01234567";
    private static final String BASE = """
            ide2: test:vm-100-cloudinit,media=cdrom
            net0: virtio=02:00:00:00:00:01,bridge=vmbr0
            name: web
            ciuser: admin
            ipconfig0: ip=192.0.2.5/24,gw=192.0.2.1
            """;

    private final InstanceIds ids = new InstanceIds(new MemoryTree(Instant::now));
    private final Map<String, Volume> volumes = new HashMap<>();
    private final Path directory;
    private final Path image;

    CloudInitDriveTest(@TempDir Path directory) {
        this.directory = directory;
        image = directory.resolve("image");
    }

    @BeforeEach
    void allocate() throws Exception {
        TinyGuest.requireQemu();
        TinyGuest.requireProgram("genisoimage");
        volumes.put("ide2", BusyGuest.empty(image, "raw", 4 << 20));
    }

    @Test
    void cloudInitAppliesEachValueAsText() throws Exception {
        var key = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAI+/x a: \"b\" #c \\n {{ d }} \u00e4\ud83d\ude00";
        var encoded =
                URLEncoder.encode("\uFEFF# laptop\r\n" + key + "\r\n", UTF_8).replace("+", "%20");
        write("""
                name: no
                ciuser: yes
                cipassword: $5$salt$hash
                nameserver: 192.0.2.53 2001:db8::53
                searchdomain: example.org
                ipconfig0: ip=192.0.2.5/23,gw=192.0.2.1,ip6=2001:db8::5/64,gw6=2001:db8::1
                sshkeys:\s""" + encoded);
        var root = directory.resolve("root");

        assertThat(TinyGuest.script("run-cloud-init", image, root)).contains("Valid");

        assertThat(isoinfo("-d")).contains("Volume id: cidata", "Joliet with", "Rock Ridge signatures");
        assertThat(root.resolve("etc/hostname")).hasContent("no");
        assertThat(root.resolve("etc/hosts")).content().contains("no.example.org no");
        assertThat(root.resolve("etc/shadow")).content().contains("yes:$5$salt$hash:");
        assertThat(root.resolve("home/yes/.ssh/authorized_keys")).content(UTF_8).isEqualTo(key + "\n");
        assertThat(root.resolve("etc/network/interfaces.d/50-cloud-init"))
                .content()
                .contains(
                        "192.0.2.5/23",
                        "gateway 192.0.2.1",
                        "2001:db8::5/64",
                        "gateway 2001:db8::1",
                        "192.0.2.53 2001:db8::53");
        assertThat(file("meta-data"))
                .contains(Files.readString(root.resolve("var/lib/cloud/data/instance-id"))
                        .strip());
    }

    @Test
    void anIdOfProxmoxSurvivesTheLossOfTheVolumeButNotAChange() throws Exception {
        writeForeignImage();
        assertThat(write("")).contains(FOREIGN_ID);
        assertThat(write("cores: 2")).contains(FOREIGN_ID);
        Files.delete(image);
        allocate();
        assertThat(write("")).contains(FOREIGN_ID);
        assertThat(write("ciupgrade: 0")).doesNotContain(FOREIGN_ID);
    }

    @ParameterizedTest
    @ValueSource(strings = {"name: we", "cipassword: new", "ipconfig0: ip=dhcp", "net0: virtio,bridge=vmbr0"})
    void aChangeSinceTheLastStartUnderProxmoxReachesTheGuest(String change) throws Exception {
        writeForeignImage();
        assertThat(write(change)).contains("instance-id").doesNotContain(FOREIGN_ID);
    }

    @Test
    void snippetsReplaceFilesUpToTheirLimit() throws Exception {
        var snippet = Files.writeString(directory.resolve("snippet"), "#!/bin/sh");
        volumes.put("cicustom.user", TinyGuest.volume(snippet, "snippet"));
        var generated = write("");
        assertThat(write("cicustom: user=test:snippets/a")).isNotEqualTo(generated);
        Files.write(snippet, new byte[(3 << 20) + 1]);
        assertThatThrownBy(() -> write("cicustom: user=test:snippets/a")).hasMessageContaining("3 MiB");
        assertThat(file("user-data")).isEqualTo("#!/bin/sh");
    }

    @Test
    void windowsGetsAConfigDrive() throws Exception {
        write("ostype: win11\ncipassword: a\"b");
        assertThat(isoinfo("-d")).contains("Volume id: config-2");
        assertThat(file("openstack/latest/meta_data.json")).contains("\"admin_pass\":\"a\\\"b\"", "/content/0000");
        assertThat(file("openstack/content/0000")).contains("iface eth0 inet static", "netmask 255.255.255.0");
    }

    @Test
    void theVolumeOfAnotherVmIsNotOverwritten() {
        volumes.put(
                "ide2",
                new Volume("test:vm-101-cloudinit", image, "raw", "images", 4 << 20, OptionalLong.of(101), false));
        assertThatThrownBy(() -> write("")).hasMessageContaining("does not belong to this VM");
    }

    private void writeForeignImage() throws Exception {
        var network = """
                version: 1
                config:
                - type: physical
                  name: eth0
                  mac_address: '02:00:00:00:00:01'
                  subnets:
                  - type: static
                    address: '192.0.2.5'
                    netmask: '255.255.255.0'
                    gateway: '192.0.2.1'
                """;
        var files = Map.of(
                "meta-data", ("instance-id: " + FOREIGN_ID + "\n").getBytes(UTF_8),
                "user-data", "#cloud-config\nhostname: web\nuser: admin\n".getBytes(UTF_8),
                "network-config", network.getBytes(UTF_8));
        Files.write(image, Arrays.copyOf(CloudInitDrive.image("cidata", "", files), 4 << 20));
    }

    /** Returns the metadata. */
    private String write(String lines) throws Exception {
        var guest = spec(BASE + lines, volumes);
        var config = new VmConfig(guest);
        assertThat(config.problems()).isEmpty();
        new CloudInitDrive(guest, config).write(ids, _ -> {});
        return file("meta-data");
    }

    private String file(String name) throws Exception {
        return isoinfo("-R", "-x", "/" + name);
    }

    private String isoinfo(String... options) throws Exception {
        var arguments = Stream.concat(Stream.of("-i", image.toString()), Stream.of(options));
        return new Program("isoinfo", "genisoimage").run(arguments.toList(), TIMEOUT);
    }
}
