package org.quorate.quorum.disk.sbd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.quorum.disk.io.BlockDevice;

class SbdDiskTest {
    @Test
    void formattingKeepsTheVotingAreaAndRefusesOtherData(@TempDir Path directory) throws IOException {
        var data = new byte[512];
        Arrays.fill(data, (byte) 1);
        try (var device = BlockDevice.open(Files.write(directory.resolve("disk"), new byte[4 << 20]))) {
            for (long sector : new long[] {2, device.sectors() - 1}) {
                device.write(sector, data);
                assertThatThrownBy(() -> SbdFormat.checkUnused(device)).hasMessageContaining("holds data");
                device.write(sector, new byte[512]);
            }
            device.write(512, data);
            SbdFormat.checkUnused(device);
            SbdHeader.create(512).format(device);
            assertThat(device.read(512, 1)).isEqualTo(data);
            assertThatThrownBy(() -> SbdFormat.checkUnused(device)).hasMessageContaining("already an SBD device");
        }
    }

    @Test
    void refusesNamesThatWouldShareASlotAndSlotsBeyondTheEnd(@TempDir Path directory) throws IOException {
        var path = Files.write(directory.resolve("disk"), new byte[1 << 20]);
        assertThatThrownBy(() -> SbdDisk.open(BlockDevice::open, path)).hasMessageContaining("quorate sbd create");
        try (var device = BlockDevice.open(path)) {
            SbdHeader.create(512).format(device);
        }
        try (var disk = SbdDisk.open(BlockDevice::open, path)) {
            assertThatThrownBy(() -> disk.claim("n".repeat(64))).hasMessageContaining("too long");
        }
        Files.write(path, Arrays.copyOf(Files.readAllBytes(path), 100 * 512));
        assertThatThrownBy(() -> SbdDisk.open(BlockDevice::open, path)).hasMessageContaining("beyond its end");
    }
}
