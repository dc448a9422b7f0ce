package org.quorate.quorum.disk.io;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DirectDeviceTest {
    @ParameterizedTest
    @ValueSource(ints = {512, 4096})
    void writesOneSectorAlsoOnAnInterruptedThread(int sectorBytes, @TempDir Path directory) throws IOException {
        var file = Files.write(directory.resolve("disk"), new byte[4 * sectorBytes]);
        var sector = new byte[sectorBytes];
        Arrays.fill(sector, (byte) 7);
        var expected = new byte[4 * sectorBytes];
        Arrays.fill(expected, sectorBytes, 2 * sectorBytes, (byte) 7);
        try (var device = BlockDevice.open(file, sectorBytes)) {
            Thread.currentThread().interrupt();
            device.write(1, sector);
            assertThat(Thread.interrupted()).isTrue();
            assertThat(device.read(0, 4)).isEqualTo(expected);
        }
        assertThat(file).hasBinaryContent(expected);
    }

    @Test
    void refusesAccessBeyondTheEndAndAfterClose(@TempDir Path directory) throws IOException {
        var device = BlockDevice.open(Files.write(directory.resolve("disk"), new byte[1024]));
        assertThatThrownBy(() -> device.write(2, new byte[512])).hasMessageContaining("use a larger device");
        assertThatThrownBy(() -> device.write(0, new byte[100])).isInstanceOf(IllegalArgumentException.class);
        device.close();
        assertThatThrownBy(() -> device.read(0, 1)).hasMessageEndingWith("is closed");
    }

    @Test
    void refusesPathsThatAreNoDisk(@TempDir Path directory) {
        assertThatThrownBy(() -> BlockDevice.open(directory)).hasMessageContaining("neither a block device");
        assertThatThrownBy(() -> BlockDevice.open(directory.resolve("none"))).hasMessageContaining("does not exist");
    }
}
