package org.quorate.storage.service;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.quorate.storage.service.Site.allocate;
import static org.quorate.storage.service.Site.run;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.storage.StorageUsage;
import org.quorate.storage.Volume;
import org.quorate.storage.VolumeClaim;

/** Uses a real Ceph cluster. {@code GuestMigrationTest} runs a VM on one. */
@Tag("system")
class RbdStorageTest {
    @TempDir
    private static Path home = Path.of("");

    private static @Nullable Process ceph;
    private static String monitor = "";

    private final Site site;
    private final NodeStorage node;

    @BeforeAll
    static void startCeph() throws IOException {
        assumeTrue(
                Stream.of("ceph-mon", "ceph-mgr", "ceph-osd", "qemu-io")
                        .allMatch(name -> Files.exists(Path.of("/usr/bin", name))),
                "Ceph and qemu-utils");
        ceph = new ProcessBuilder("src/test/resources/ceph-cluster", home.toString())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        monitor = Objects.requireNonNull(ceph.inputReader(UTF_8).readLine(), "Ceph did not start");
    }

    @AfterAll
    static void stopCeph() throws Exception {
        if (ceph != null) {
            ceph.getOutputStream().close();
            ceph.waitFor();
        }
    }

    RbdStorageTest(@TempDir Path directory) throws IOException {
        site = new Site(
                directory.resolve("a: b"), section("ceph") + "\tmonhost " + monitor + "\n\n" + section("alias"));
        site.files.put("ceph.conf", "[global]\r\n\tmon_host = " + monitor + "\r\n[client]\r\n\tkeyring = /missing");
        for (var id : List.of("ceph", "alias")) {
            site.files.put("priv/ceph/" + id + ".keyring", Files.readString(home.resolve("guests.keyring")));
        }
        node = site.node("n1", Path.of("/usr/bin"));
    }

    private static String section(String id) {
        return "rbd: " + id + "\n\tpool vms\n\tusername guests\n";
    }

    private static String rbd(String arguments) throws Exception {
        return run(("rbd --conf " + home + "/ceph.conf " + arguments).split(" "));
    }

    @Test
    void aDiskIsImportedGrownAndClonedInANamespace() throws Exception {
        rbd("namespace create vms/team");
        site.configure(section("ceph") + "\tnamespace team\n\tdata-pool vms\n");
        var data = new byte[1 << 20];
        new Random(1).nextBytes(data);
        var disk = allocate(node, "ceph", "", "");
        node.copy(node.inspect(site.write("image", data).toString()), disk, 0, _ -> {});
        node.resize(disk.id(), 2 << 20, false);
        var base = node.makeTemplate(disk.id());
        assertThat(node.list("ceph")).containsExactly(base);
        assertThat(rbd("ls --pool vms --namespace team")).isEqualTo("base-100-disk-0");
        var clone = node.allocate("local", 101, Optional.empty(), Optional.empty(), base.bytes());
        node.copy(node.inspect(base.id()), clone, 0, _ -> {});
        assertThat(clone.path()).hasBinaryContent(Arrays.copyOf(data, 2 << 20));
        node.free(base.id());
        assertThat(node.find(base.id())).isEmpty();
    }

    @Test
    void anAliasAndAClientProtectAnImage() throws Exception {
        var disk = allocate(node, "ceph", "vm-100-cloudinit", "");
        site.files.put("nodes/n2/qemu-server/101.conf", "ide0: alias:vm-100-cloudinit");
        assertThatThrownBy(() -> node.free(disk.id())).hasMessageContaining("used by guest 101");
        site.files.remove("nodes/n2/qemu-server/101.conf");
        var client = new ProcessBuilder("qemu-io", "-f", "raw", disk.path().toString()).start();
        try (var _ = client.getOutputStream()) {
            assertThat(client.getInputStream().read()).as("the prompt").isPositive();
            assertThatThrownBy(() -> node.free(disk.id())).hasMessageContaining("in use by the Ceph client");
        } finally {
            client.waitFor();
        }
        node.free(disk.id());
    }

    @ParameterizedTest
    @ValueSource(strings = {"rbd_header.", "rbd_id."})
    void aHalfRemovedImageIsListedAndDeletedAndHarmsNoOther(String lost) throws Exception {
        var good = allocate(node, "ceph", "", "");
        var bad = allocate(node, "ceph", "", "");
        site.files.put("nodes/n1/qemu-server/101.conf", "ide0: alias:vm-100-disk-1");
        var id = rbd("info vms/vm-100-disk-1").replaceFirst("(?s).*\\sid: (\\w+).*", "$1");
        run(
                "rados",
                "--conf",
                home + "/ceph.conf",
                "--pool",
                "vms",
                "rm",
                lost + (lost.equals("rbd_id.") ? "vm-100-disk-1" : id));

        assertThat(node.list("ceph"))
                .extracting(Volume::id, Volume::format)
                .containsExactly(tuple(good.id(), "raw"), tuple(bad.id(), "unreadable"));
        assertThat(node.activate(good.id())).isEqualTo(good);
        assertThatThrownBy(() -> node.activate(bad.id()))
                .hasMessageContainingAll("vms/vm-100-disk-1", "partly deleted", "pvesm free")
                .hasMessageNotContaining("keyring");
        node.free(allocate(node, "ceph", "vm-100-cloudinit", "").id());
        node.freeUnused(good.id());
        assertThatThrownBy(() -> node.freeUnused(bad.id())).hasMessageContaining("used by guest 101");
        site.files.remove("nodes/n1/qemu-server/101.conf");
        node.freeUnused(bad.id());
        assertThat(rbd("ls vms")).isEmpty();
        node.free(allocate(node, "ceph", "vm-100-disk-1", "").id());
    }

    @Test
    void aMirrorDaemonIsNoWriter() throws Exception {
        var disk = allocate(node, "ceph", "vm-100-disk-0", "");
        rbd("mirror pool enable vms image");
        var header = rbd("info vms/vm-100-disk-0").replaceFirst("(?s).*\\sid: (\\w+).*", "rbd_header.$1");
        var daemon = new ProcessBuilder(
                        "python3", "src/test/resources/ceph-watcher.py", home + "/ceph.conf", header, "rbd_mirroring")
                .start();
        try (var _ = daemon.getOutputStream();
                var claim = node.claim(100, "start")) {
            assertThat(daemon.getInputStream().read()).as("it watches").isPositive();
            assertThat(rbd("status vms/vm-100-disk-0")).contains("watcher=");
            claim.add(List.of(disk.id()), VolumeClaim.Use.RUN, _ -> {});
        } finally {
            daemon.waitFor();
            rbd("mirror pool disable vms");
        }
        node.free(disk.id());
    }

    @Test
    void aTemplateOfProxmoxOutlivesItsLinkedClone() throws Exception {
        var base = allocate(node, "ceph", "base-100-disk-0", "");
        rbd("snap create vms/base-100-disk-0@__base__");
        rbd("snap protect vms/base-100-disk-0@__base__");
        rbd("clone vms/base-100-disk-0@__base__ vms/vm-101-disk-0");
        var clone = node.activate(base.id() + "/vm-101-disk-0");
        assertThat(node.list("ceph")).containsExactly(base, clone);
        assertThatThrownBy(() -> node.free(base.id())).hasMessageContaining("delete that clone first");
        node.free(clone.id());
        node.free(base.id());
        assertThat(rbd("ls vms")).isEmpty();
    }

    @Test
    @Timeout(120)
    void theUsageIsMeasuredAndTheKeyStaysPrivate() throws Exception {
        Optional<StorageUsage> usage;
        do { // until the manager has reported
            var status = node.status("ceph"::equals, true).getFirst();
            assertThat(status.problem()).isEmpty();
            usage = status.usage().filter(size -> size.available() > 0);
        } while (usage.isEmpty());
        assertThat(usage.get().total()).isBetween(512L << 20, 1L << 30);
        var keyring = site.directory.resolve("n1-run/ceph/ceph.keyring");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(keyring)))
                .isEqualTo("rw-------");
        site.configure("");
        node.status(_ -> true, false);
        assertThat(keyring).doesNotExist();
    }

    @Test
    void aFailureIsNeverTakenForAMissingVolume() throws Exception {
        var disk = "ceph:vm-100-disk-0";
        site.configure(section("ceph").replace("vms", "missing"));
        assertThatThrownBy(() -> node.find(disk))
                .hasMessageContaining("cannot read the Ceph pool missing")
                .hasMessageNotContaining("keyring");
        site.configure(section("ceph").replace("guests", "other"));
        assertThatThrownBy(() -> node.find(disk)).hasMessageContaining("no valid key for client.other");
        site.configure(section("ceph"));
        site.files.remove("priv/ceph/ceph.keyring");
        assertThatThrownBy(() -> node.find(disk)).hasMessageContaining("check the cluster, monhost and the keyring");

        try (var silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            site.configure(section("ceph") + "\tmonhost 127.0.0.1:" + silent.getLocalPort());
            site.files.put("priv/ceph/ceph.conf", "[global]\nclient_mount_timeout = 1\n");
            assertThat(node.outage(disk).orElseThrow()).contains("is not available on n1", "timed out");
            node.deactivate(disk);
        }
    }
}
