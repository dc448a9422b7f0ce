package org.quorate.storage.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tells a storage that is missing from a volume that is missing. */
class OutageTest {
    private static final String DISK = "nas:100/vm-100-disk-0.raw";

    private final Path directory;
    private final Site site;
    private final NodeStorage node;

    OutageTest(@TempDir Path temporary) throws IOException {
        directory = temporary.toRealPath();
        site = new Site(directory, "dir: nas\n\tpath @/my nas/pve\n\tshared 1\n\tcontent images\n");
        node = site.node("n1");
    }

    private String outage(String volume) throws InterruptedException {
        return node.outage(volume).orElse("").replace(directory.toString(), "@");
    }

    private void list(String table, String point) throws IOException {
        Files.writeString(directory.resolve(table), "/dev/sdb " + directory + "/" + point + " ext4 defaults 0 0\n");
    }

    @Test
    void aDirectoryWithoutVolumesIsTakenForAnUnmountedMountPoint() throws Exception {
        var expected =
                "storage 'nas' is not available on n1: the directory @/my nas/pve has no volumes; mount its file system";
        assertThat(outage(DISK)).isEqualTo(expected);
        Files.createDirectories(directory.resolve("my nas/pve/images"));
        assertThat(outage(DISK)).isEqualTo(expected);
        list("mounts", "my\\040nas/pve");
        assertThat(outage(DISK)).isEmpty();
    }

    @Test
    void aMissingVolumeAmongOthersIsAnOutageOnlyIfFstabExpectsAMount() throws Exception {
        site.write("my nas/pve/images/101/vm-101-disk-0.raw", new byte[1]);
        assertThat(outage(DISK)).isEmpty();
        list("fstab", "my\\040nas/");
        assertThat(outage(DISK)).contains("nothing is mounted on @/my nas, which @/fstab lists");
        assertThat(outage("nas:101/vm-101-disk-0.raw")).isEmpty();
        list("mounts", "my\\040nas");
        assertThat(outage(DISK)).isEmpty();
    }

    @Test
    void aMountPointAVolumeGroupAndAPluginCanBeMissing() throws Exception {
        site.configure("dir: nas\n\tpath /usb\n\tis_mountpoint 1\n\nlvm: san\n\tvgname vg\n\ntape: far\n\tslot 3\n");
        site.program("lvm", "echo 'Volume group vg not found' >&2; exit 5");
        assertThat(outage(DISK)).contains("nothing is mounted on");
        assertThat(outage("san:vm-100-disk-0")).contains("storage 'san'", "Volume group vg not found");
        assertThat(outage("far:disk")).contains("install a plugin");
        site.program("lvm", "echo '8;4'");
        assertThat(outage("san:vm-100-disk-0")).isEmpty();
    }

    @Test
    void aHostPathIsMissingUntilItExistsAndIsMounted() throws Exception {
        var path = directory.resolve("data");
        assertThat(outage(path.toString())).startsWith("@/data is not available on n1: it does not exist");
        Files.createDirectory(path);
        assertThat(outage(path.toString())).isEmpty();
        list("fstab", "data");
        assertThat(outage(path.toString())).contains("nothing is mounted on @/data");
        assertThat(outage(site.write("disk.raw", new byte[1]).toString())).isEmpty();
    }

    @Test
    void errorsInAGuestsConfigurationAreLeftToItsStart() throws Exception {
        site.configure("dir: off\n\tpath /off\n\tdisable\n");
        for (var volume :
                new String[] {"off:100/a.raw", "unknown:100/a.raw", "nonsense", "local:100/a.raw", "local:../a"}) {
            assertThat(outage(volume)).as(volume).isEmpty();
        }
    }
}
