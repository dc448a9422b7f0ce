package org.quorate.quorum.disk.vote;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.quorate.quorum.disk.vote.TestDisks.HEADER;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.quorum.disk.io.BlockDevice;

class DiskFinderTest {
    private final TestDisks disks;
    private final List<Path> opened = new ArrayList<>();

    DiskFinderTest(@TempDir Path directory) {
        disks = new TestDisks(directory);
    }

    @Test
    void opensOnlyTheDeviceWithTheLabelForWriting() throws Exception {
        disks.attach("sda");
        Files.write(disks.attach("sdb"), new byte[0]);
        Files.delete(disks.attach("sdc"));
        disks.attach("sdd", new DiskHeader(UUID.randomUUID(), "other", "shop"));
        var disk = disks.attach("sde", HEADER);
        assertThat(find("label: q")).isEqualTo(disk);
        assertThat(opened).containsOnly(disk);
    }

    @Test
    void findsADeviceWithLargeSectors() throws Exception {
        var disk = disks.attach("sda");
        try (var device = BlockDevice.open(disk, 4096)) {
            HEADER.write(device);
        }
        try (var found =
                disks.finder(path -> BlockDevice.open(path, 4096)).open(TestDisks.settings(1, 1000, "label: q"))) {
            assertThat(found.name()).isEqualTo(disk.toString());
        }
    }

    @Test
    void prefersTheMultipathDeviceToItsPathsAndTheirPartitions() throws Exception {
        disks.attach("sda", HEADER);
        disks.attach("sda/sda1", HEADER);
        var multipath = disks.attach("dm-0", HEADER);
        disks.stack("dm-0", "sda");
        assertThat(find("label: q")).isEqualTo(multipath);
    }

    @Test
    void refusesALabelThatIsOnTwoDevices() throws Exception {
        disks.attach("sda", HEADER);
        disks.attach("sdb", HEADER);
        assertThatThrownBy(() -> find("label: q")).hasMessageContainingAll("several devices", "sda", "sdb");
    }

    @Test
    void theIdAndTheClusterDistinguishDisksWithOneLabel() throws Exception {
        disks.attach("sda", new DiskHeader(HEADER.id(), "q", "other"));
        assertThatThrownBy(() -> find("label: q")).hasMessageContaining("belongs to the cluster other");
        disks.attach("sdb", new DiskHeader(UUID.randomUUID(), "q", "shop"));
        var disk = disks.attach("sdc", HEADER);
        assertThat(find("label: q\nid: " + HEADER.id())).isEqualTo(disk);
    }

    @Test
    void reportsAMissingLabelWithItsLine() throws Exception {
        disks.attach("sda", DiskHeader.RELEASED);
        assertThatThrownBy(() -> find("label: q"))
                .hasMessageMatching("corosync.conf:\\d+: no block device has the label q; .*");
    }

    @Test
    void neverOpensDrbdOrADeviceOnTopOfIt() throws Exception {
        var drbd = disks.attach("drbd0", HEADER);
        var volume = disks.attach("dm-0", HEADER);
        var partition = disks.attach("dm-0/dm-0p1", HEADER);
        disks.stack("dm-0", "drbd0");
        var link = Files.createSymbolicLink(disks.root().resolve("by-res"), drbd);
        for (var path : List.of(drbd, volume, partition, link)) {
            assertThatThrownBy(() -> find("device: " + path)).hasMessageContaining("DRBD");
        }
        assertThatThrownBy(() -> find("label: q")).hasMessageContaining("no block device");
        assertThat(opened).isEmpty();
    }

    private Path find(String selector) throws Exception {
        var finder = disks.finder(path -> {
            opened.add(path);
            return BlockDevice.open(path);
        });
        try (var device = finder.open(TestDisks.settings(1, 1000, selector))) {
            return Path.of(device.name());
        }
    }
}
