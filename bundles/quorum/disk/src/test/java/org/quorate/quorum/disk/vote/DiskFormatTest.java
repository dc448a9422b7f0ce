package org.quorate.quorum.disk.vote;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.quorum.disk.io.BlockDevice;

class DiskFormatTest {
    private final DiskHeader header = new DiskHeader(UUID.randomUUID(), "q", "shop");

    @Test
    void dataIsOverwrittenOnlyByForce(@TempDir Path directory) throws Exception {
        var content = new byte[1 << 20];
        content[1080] = 0x53;
        var file = Files.write(directory.resolve("disk"), content);
        try (var device = BlockDevice.open(file)) {
            assertThatThrownBy(() -> DiskFormat.format(device, header, false)).hasMessageContaining("holds data");
            assertThat(file).hasBinaryContent(content);
            DiskFormat.format(device, header, true);
            assertThat(DiskHeader.read(device)).contains(header);
        }
    }

    @Test
    void aQuorumDiskIsReusedOnlyAfterItsRelease(@TempDir Path directory) throws Exception {
        try (var device = BlockDevice.open(Files.write(directory.resolve("disk"), new byte[1 << 20]))) {
            DiskFormat.format(device, header, false);
            assertThatThrownBy(() -> DiskFormat.format(device, header, false)).hasMessageContaining("cluster shop");
            DiskHeader.RELEASED.write(device);
            DiskFormat.format(device, header, false);
            assertThat(DiskHeader.read(device)).contains(header);
        }
    }
}
