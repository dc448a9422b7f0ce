package org.quorate.guest.lxc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.apache.commons.codec.digest.Crypt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ContainerFilesTest {
    static final String KEY = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAI" + "A".repeat(43);

    @TempDir
    Path directory;

    @TempDir
    Path outside;

    /** Maps the container's root to the user that runs the test. */
    private ContainerRoot root() throws IOException {
        return new ContainerRoot(
                directory,
                new IdMap(List.of(
                        new IdMap.Range("u", 0, (Integer) Files.getAttribute(directory, "unix:uid"), 1),
                        new IdMap.Range("g", 0, (Integer) Files.getAttribute(directory, "unix:gid"), 1))));
    }

    @Test
    void replacesLinksInsteadOfFollowingThem() throws IOException {
        var secret = Files.writeString(outside.resolve("secret"), "secret");
        var etc = Files.createDirectory(directory.resolve("etc"));
        for (var name : List.of("hostname", "hosts", "resolv.conf", ".quorate.tmp")) {
            Files.createSymbolicLink(etc.resolve(name), secret);
        }
        SystemFiles.write(
                LxcConfigTest.settings("hostname: web"),
                root(),
                "search a.example\nnameserver 127.0.0.53\nnameserver 192.0.2.53");
        assertThat(secret).hasContent("secret");
        assertThat(etc.resolve("hostname")).hasContent("web");
        assertThat(etc.resolve("hosts")).content().contains("127.0.1.1 web").doesNotContain("secret");
        assertThat(etc.resolve("resolv.conf")).content().contains("search a.example\nnameserver 192.0.2.53\n");
    }

    @Test
    void refusesALinkedDirectory() throws IOException {
        Files.createSymbolicLink(directory.resolve("etc"), outside);
        assertThatThrownBy(() -> SystemFiles.write(LxcConfigTest.settings(""), root(), ""))
                .hasMessageContaining("/etc in the container is a symbolic link");
        assertThat(outside).isEmptyDirectory();
    }

    @Test
    void keepsOtherHostsAndIgnoredFiles() throws IOException {
        root().write("/etc/hosts", "192.0.2.9 db");
        root().write("/etc/.pve-ignore.resolv.conf", "");
        SystemFiles.write(LxcConfigTest.settings("hostname: old"), root(), "");
        SystemFiles.write(
                LxcConfigTest.settings(
                        "hostname: web\nsearchdomain: a.example\nnet0: name=eth0,ip=192.0.2.10/24\ntimezone: Europe/Vienna"),
                root(),
                "");
        assertThat(directory.resolve("etc/hosts"))
                .content()
                .contains("192.0.2.9 db\n", "192.0.2.10 web.a.example web\n")
                .doesNotContain("old");
        assertThat(directory.resolve("etc/resolv.conf")).doesNotExist();
        assertThat(Files.readSymbolicLink(directory.resolve("etc/localtime")))
                .hasToString("/usr/share/zoneinfo/Europe/Vienna");
    }

    @Test
    void enablesALoginOnEachTerminalOfSystemd() throws IOException {
        root().write("/usr/lib/systemd/system/container-getty@.service", "");
        SystemFiles.write(LxcConfigTest.settings("tty: 1"), root(), "");
        var wanted = directory.resolve("etc/systemd/system/getty.target.wants");
        assertThat(wanted.resolve("container-getty@1.service")).isSymbolicLink();
        assertThat(wanted.resolve("container-getty@2.service")).doesNotExist();
    }

    @Test
    void updatesOnlyTheAddressesInInterfaces() throws IOException {
        root().write("/usr/lib/os-release", "NAME=Debian\nID=debian\n");
        root().write(
                        "/etc/network/interfaces",
                        "iface eth0 inet static\n address 10.0.0.1\n post-up true\niface tun0 inet static\n address 10.0.0.2\n");
        var settings = LxcConfigTest.settings("net0: name=eth0,ip=dhcp,ip6=2001:db8::2/64,gw6=2001:db8::1");
        for (int start = 0; start < 2; start++) {
            assertThat(NetworkFiles.write(settings, root())).isTrue();
            assertThat(directory.resolve("etc/network/interfaces")).hasContent("""
                    iface eth0 inet dhcp
                     post-up true
                    iface tun0 inet static
                     address 10.0.0.2

                    iface eth0 inet6 static
                    \taddress 2001:db8::2/64
                    \tgateway 2001:db8::1

                    auto eth0
                    """);
        }
    }

    @Test
    void writesNetworkdFilesAndReportsUnknownDistributions() throws IOException {
        var network = "net0: name=eth0,ip=192.0.2.10/24,gw=192.0.2.1,ip6=dhcp";
        assertThat(NetworkFiles.write(LxcConfigTest.settings(network), root())).isFalse();
        assertThat(NetworkFiles.write(LxcConfigTest.settings(network + "\nostype: ubuntu"), root()))
                .isTrue();
        assertThat(directory.resolve("etc/systemd/network/eth0.network"))
                .content()
                .contains("Name=eth0\n", "DHCP=ipv6\n", "Address=192.0.2.10/24\n", "Gateway=192.0.2.1\n");
    }

    @Test
    void credentialsKeepOtherAccountsKeysAndModes() throws Exception {
        root().write("/etc/passwd", "root::0:0::/root:/bin/sh\n");
        root().write("/etc/shadow", "chroot:*:1::::::\nroot:*:0:0:99999:7:::\n");
        root().write("/root/.ssh/authorized_keys", KEY + " old");
        var shadow = Files.setPosixFilePermissions(
                directory.resolve("etc/shadow"), PosixFilePermissions.fromString("rw-r-----"));

        new Credentials(Map.of(
                        "password",
                        "p:$1\u00e4",
                        "ssh-public-keys",
                        "\uFEFF# ours\r\n\r\nno-pty\t" + KEY + " \u20ac\r\n"))
                .write(root());

        var salt = Files.readAllLines(shadow).getLast().split(":", -1)[1];
        assertThat(shadow).hasContent("chroot:*:1::::::\nroot:" + Crypt.crypt("p:$1\u00e4", salt) + "::0:99999:7:::");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(shadow)))
                .isEqualTo("rw-r-----");
        assertThat(directory.resolve("etc/passwd")).hasContent("root:x:0:0::/root:/bin/sh");
        assertThat(Files.readAllLines(directory.resolve("root/.ssh/authorized_keys")))
                .containsExactly(KEY + " old", "no-pty\t" + KEY + " \u20ac");
    }

    @ParameterizedTest
    @CsvSource({"etc/shadow, file", "root, .", "root/.ssh, .", "root/.ssh/authorized_keys, file"})
    void credentialsFollowNoLink(String link, String target) throws Exception {
        var file = Files.writeString(outside.resolve("file"), "kept");
        root().write("/etc/passwd", "root:x:0:0::/root:/bin/sh\n");
        root().link("/" + link, outside.resolve(target));

        assertThatThrownBy(() -> new Credentials(Map.of("password", "secret", "ssh-public-keys", KEY)).write(root()))
                .hasMessageContaining(link + " in the container is a symbolic link");
        assertThat(outside.toFile().list()).containsExactly("file");
        assertThat(file).hasContent("kept");
    }

    @ParameterizedTest
    @ValueSource(strings = {"password", "ssh-public-keys"})
    void invalidCredentialsAreRefusedWithoutBeingQuoted(String name) {
        assertThatThrownBy(() -> new Credentials(Map.of(name, KEY + "\nsecret")))
                .hasMessageContaining(name)
                .hasMessageNotContaining("secret");
    }
}
