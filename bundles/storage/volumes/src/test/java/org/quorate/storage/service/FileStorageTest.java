package org.quorate.storage.service;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.quorate.storage.service.Site.allocate;
import static org.quorate.storage.service.Site.status;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.storage.Volume;

class FileStorageTest {
    private final Path directory;
    private final Site site;
    private final NodeStorage node;

    FileStorageTest(@TempDir Path directory) throws IOException {
        this.directory = directory;
        site = new Site(directory, "dir: all\n\tpath @/all\n\tshared 1\n\tcontent images,rootdir,iso,backup\n");
        node = site.node("n1");
    }

    @Test
    void localStorageIsCreatedBelowTheLocalRootByTheFirstAllocation() throws Exception {
        assertThat(status(node, "local").usage()).isPresent();
        assertThat(node.list("local")).isEmpty();
        assertThat(node.content("local")).isEmpty();
        assertThat(directory.resolve("n1")).doesNotExist();

        var disk = allocate(node, "local", "", "");
        var path = directory.resolve("n1/var/lib/vz/images/100/vm-100-disk-0.raw");
        assertThat(disk)
                .isEqualTo(new Volume(
                        "local:100/vm-100-disk-0.raw", path, "raw", "images", 1 << 20, OptionalLong.of(100), false));
        assertThat(path).hasBinaryContent(new byte[1 << 20]);
        assertThat(node.activate(disk.id())).isEqualTo(disk);
        assertThat(status(node, "local").usage().orElseThrow().total())
                .isEqualTo(Files.getFileStore(directory).getTotalSpace());
        assertThat(site.node("n2").find(disk.id())).isEmpty();

        node.free(disk.id());
        node.free(disk.id());
        assertThat(path.getParent()).doesNotExist();
        assertThatThrownBy(() -> node.activate(disk.id())).hasMessageContaining("does not exist on n1");
    }

    @Test
    void twoNodesNeverGetTheSameName() throws Exception {
        var nodes = List.of(node, site.node("n2"));
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var results = threads.invokeAll(IntStream.range(0, 16)
                    .<Callable<String>>mapToObj(i ->
                            () -> allocate(nodes.get(i % 2), "all", "", i % 3 == 0 ? "subvol" : "raw")
                                    .id())
                    .toList());
            assertThat(results)
                    .extracting(result -> result.get().replaceAll(".*disk-|\\..*", ""))
                    .doesNotHaveDuplicates();
        }
        assertThat(node.list("all")).hasSize(16);
    }

    @Test
    void sharedStorageChangesOnlyWithQuorum() throws Exception {
        var subvol = allocate(node, "all", "", "subvol");
        var file = Files.writeString(subvol.path().resolve("data"), "kept");
        site.tree.setQuorate(false);
        assertThatThrownBy(() -> allocate(node, "all", "", ""))
                .hasMessageContaining("cannot record the claim on all in the cluster: sync: no quorum");
        assertThatThrownBy(() -> node.free(subvol.id())).hasMessageContaining("no quorum");
        assertThat(file).hasContent("kept");
    }

    @Test
    void anExistingVolumeIsNotReplaced() throws Exception {
        var file = site.write("all/images/100/vm-100-disk-0.raw", new byte[] {7});
        assertThatThrownBy(() -> allocate(node, "all", "100/vm-100-disk-0.raw", ""))
                .hasMessageContaining("already exists");
        assertThat(file).hasBinaryContent(new byte[] {7});
    }

    @Test
    void invalidNamesAreRefused() throws Exception {
        var outside = site.write("all/x.raw", new byte[1]);
        for (var name : List.of(
                "100/../../x.raw", "../x.raw", "/x.raw", "snippets/..", "iso/../../x.raw", "100/a\n.raw", "100/x")) {
            assertThatThrownBy(() -> node.free("all:" + name)).hasMessageContaining("is not a volume name");
            assertThatThrownBy(() -> allocate(node, "all", name, "")).hasMessageContaining("is not a name for a disk");
        }
        for (var name : List.of("-o.raw", "101/vm-101-disk-0.raw", "a,b.raw")) {
            assertThatThrownBy(() -> allocate(node, "all", name, "")).hasMessageContaining("is not a name for a disk");
        }
        assertThatThrownBy(() -> allocate(node, "all", "a.raw", "qcow2"))
                .hasMessageContaining("does not match the format");
        assertThatThrownBy(() -> allocate(node, "all", "", "vdi")).hasMessageContaining("'vdi' is not supported");
        assertThatThrownBy(() -> node.free(outside.toString())).hasMessageContaining("is a host path");
        assertThat(outside).exists();
    }

    @Test
    void theKeysOfAStorageApply() throws Exception {
        var refusals = Map.of(
                "disable", "is not enabled on n1",
                "nodes n2", "is not enabled on n1",
                "content iso", "does not allow the content type images",
                "is_mountpoint yes", "nothing is mounted on " + directory.resolve("n1/srv"),
                "create-base-path 0", "cannot access the directory",
                "format qcow2", "qemu-img is not installed; install the package qemu-utils");
        // Sorted, because the attempt with qcow2 creates the directory.
        for (var refusal : new TreeMap<>(refusals).entrySet()) {
            site.configure("dir: here\n\tpath /srv\n\t" + refusal.getKey() + "\n");
            assertThatThrownBy(() -> allocate(node, "here", "", "")).hasMessageContaining(refusal.getValue());
            assertThat(directory.resolve("n1/srv/images/100")).doesNotExist();
        }
        site.configure("dir: here\n\tpath /srv\n\tis_mountpoint 1\n");
        assertThat(status(node, "here").problem().orElseThrow()).startsWith("nothing is mounted");
        Files.writeString(directory.resolve("mounts"), "disk " + directory.resolve("n1/srv") + " ext4 rw 0 0\n");
        assertThat(status(node, "here").usage()).isPresent();
    }

    private static byte[] qcow2(String base) {
        return ByteBuffer.allocate(200)
                .putInt(0, 0x514649fb)
                .putLong(8, 100)
                .putInt(16, base.length())
                .putLong(24, 1L << 35)
                .put(100, base.getBytes(UTF_8))
                .array();
    }

    @Test
    void volumesHaveTheirIdsAndVirtualSizes() throws Exception {
        site.write("all/images/190/base-190-disk-0.qcow2", qcow2(""));
        site.write("all/images/100/vm-100-disk-0.qcow2", qcow2("../190/base-190-disk-0.qcow2"));
        site.write("all/images/100/truncated.qcow2", new byte[2]);
        site.write("all/images/100/written-by-guest.raw", qcow2(""));
        site.write("all/images/100/notes.txt", new byte[1]);
        site.write("all/template/iso/a b.iso", new byte[3]);
        site.write("all/snippets/other-content", new byte[1]);
        assertThat(node.list("all"))
                .extracting(volume -> volume.id() + " " + volume.format() + " " + volume.bytes())
                .containsExactly(
                        "all:100/truncated.qcow2 qcow2 2",
                        "all:100/written-by-guest.raw raw 200",
                        "all:190/base-190-disk-0.qcow2 qcow2 34359738368",
                        "all:190/base-190-disk-0.qcow2/100/vm-100-disk-0.qcow2 qcow2 34359738368",
                        "all:iso/a b.iso iso 3");
        assertThatThrownBy(() -> node.free("all:190/base-190-disk-0.qcow2"))
                .hasMessageContaining("delete that clone first");
        assertThatThrownBy(() -> node.activate("all:snippets/other-content"))
                .hasMessageContaining("content type snippets");
    }

    @Test
    void deletingADirectoryKeepsWhatIsLinkedOrMountedInIt() throws Exception {
        var subvol = allocate(node, "all", "", "subvol");
        var outside = site.write("outside/data", new byte[1]);
        Files.createSymbolicLink(
                Files.createDirectory(subvol.path().resolve("etc")).resolve("link"), outside.getParent());
        Files.writeString(directory.resolve("mounts"), "disk " + subvol.path() + "/etc ext4 rw 0 0\n");
        assertThatThrownBy(() -> node.free(subvol.id())).hasMessageContaining("unmount it first");
        Files.writeString(directory.resolve("mounts"), "");
        node.free(subvol.id());
        assertThat(subvol.path()).doesNotExist();
        assertThat(outside).exists();
    }

    @Test
    void aVolumeThatAGuestUsesIsNotDeleted() throws Exception {
        var disk = allocate(node, "all", "", "");
        for (var line : List.of(
                "ide0: %s,size=1M", "unused0: %s", "[snap]\nscsi1: cache=none,file=%s", "ide0: " + disk.path())) {
            site.files.put("nodes/n2/qemu-server/200.conf", line.replace("%s", disk.id()));
            assertThatThrownBy(() -> node.freeUnused(disk.id())).hasMessageContaining("is used by guest 200");
        }
        var local = allocate(node, "local", "", "");
        site.files.put("nodes/n2/qemu-server/200.conf", "#was: " + disk.id() + "\nide0: " + local.id());
        site.files.put("nodes/n2/lxc/100.conf", "lock: migrate");
        assertThatThrownBy(() -> node.freeUnused(local.id())).hasMessageContaining("which is migrating");
        site.files.remove("nodes/n2/lxc/100.conf");
        node.freeUnused(disk.id());
        node.freeUnused(local.id());
        assertThat(List.of(disk.path(), local.path())).noneMatch(Files::exists);
    }

    @Test
    void hostPathsAreDescribed() throws Exception {
        var file = site.write("disk.img", qcow2(""));
        assertThat(node.activate(file.toString()))
                .isEqualTo(new Volume(file.toString(), file, "raw", "images", 200, OptionalLong.empty(), false));
        assertThat(node.activate(directory.toString()).format()).isEqualTo("subvol");
        assertThat(node.find(directory + "/none")).isEmpty();
        assertThatThrownBy(() -> node.find("/dev/null")).hasMessageContaining("not a file, directory or block device");
    }

    @Test
    @Tag("system")
    void qemuImgCreatesTheOtherFormats() throws Exception {
        assumeTrue(Files.isExecutable(Path.of("/usr/bin/qemu-img")), "qemu-utils");
        for (var format : List.of("qcow2", "vmdk")) {
            var disk = allocate(site.node("n1", Path.of("/usr/bin")), "all", "", format);
            assertThat(disk.format()).isEqualTo(format);
            assertThat(disk.bytes()).isEqualTo(1 << 20).isGreaterThan(Files.size(disk.path()));
        }
    }

    @Test
    void anUnreadableFileIsListedAndDeletedAndHarmsNoOther() throws Exception {
        var good = allocate(node, "all", "base-100-disk-0.raw", "");
        var loop = good.path().resolveSibling("vm-100-disk-1.qcow2");
        Files.createSymbolicLink(loop, loop);
        var directoryLoop = directory.resolve("all/images/101");
        Files.createSymbolicLink(directoryLoop, directoryLoop);
        var bad = "all:100/vm-100-disk-1.qcow2";

        assertThat(node.list("all"))
                .extracting(Volume::id, Volume::format)
                .containsExactly(tuple(good.id(), "raw"), tuple(bad, "unreadable"));
        assertThatThrownBy(() -> node.activate(bad)).hasMessageContaining("symbolic links");
        Files.delete(directoryLoop);
        assertThatThrownBy(() -> node.freeUnused(good.id()))
                .as("it could be a linked clone")
                .hasMessageContaining("vm-100-disk-1.qcow2");
        node.freeUnused(bad);
        assertThat(node.list("all")).containsExactly(good);
    }

    @Test
    void otherUsersCannotEnterTheDirectoryOfAGuest() throws Exception {
        var subvol = allocate(node, "all", "", "subvol").path();
        var parent = directory.resolve("all/images/100");
        assertThat(mode(parent)).endsWith("---");
        Files.setPosixFilePermissions(parent, PosixFilePermissions.fromString("rwxr-xr-x"));
        Files.setPosixFilePermissions(subvol, PosixFilePermissions.fromString("rwxr-xr-x"));
        node.activate("all:100/subvol-100-disk-0.subvol");
        assertThat(List.of(mode(parent), mode(subvol))).containsExactly("rwxr-x---", "rwxr-xr-x");
    }

    @Test
    @Timeout(60)
    void theOpenFilesOfAnEarlierReleaseAreClosed() throws Exception {
        site.configure("dir: all\n\tpath @/all\n\tshared 1\n\tcontent rootdir,iso,import\n");
        site.write("all/images/100/subvol-100-disk-0.subvol/etc/hostname", new byte[1]);
        var elsewhere = site.write("elsewhere.raw", new byte[1]);
        var upload = site.write("all/import/disk.raw", new byte[1]);
        Files.createSymbolicLink(upload.resolveSibling("link.raw"), elsewhere);
        var iso = site.write("all/template/iso/debian.iso", new byte[1]);
        var guest = directory.resolve("all/images/100");
        var subvol = guest.resolve("subvol-100-disk-0.subvol");
        for (var path : List.of(elsewhere, upload, iso, guest, subvol)) {
            Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rwxr-xr-x"));
        }
        status(node, "all");
        for (var thread : Thread.getAllStackTraces().keySet()) {
            if (thread.getName().equals("quorate-storage-modes")) {
                thread.join();
            }
        }
        assertThat(List.of(mode(guest), mode(upload))).containsOnly("rwxr-x---");
        assertThat(List.of(mode(subvol), mode(iso), mode(elsewhere))).containsOnly("rwxr-xr-x");
    }

    private static String mode(Path path) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
    }
}
