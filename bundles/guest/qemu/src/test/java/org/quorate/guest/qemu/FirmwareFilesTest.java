package org.quorate.guest.qemu;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FirmwareFilesTest {
    @Test
    void takesTheFirstFileThatFits(@TempDir Path debian, @TempDir Path proxmox) throws Exception {
        var files = new FirmwareFiles(List.of(debian, proxmox));
        var name = "OVMF_CODE.fd";
        assertThatThrownBy(() -> files.find(name)).hasMessageContainingAll(proxmox.toString(), "efitype=4m");
        var second = Files.write(proxmox.resolve(name), new byte[2]);
        assertThat(files.find(name)).isEqualTo(second);
        var first = Files.write(debian.resolve(name), new byte[1]);
        assertThat(files.find(name)).isEqualTo(first);
        assertThat(files.find(name, OptionalLong.of(2))).isEqualTo(second);
        assertThatThrownBy(() -> files.find(name, OptionalLong.of(3))).hasMessageContaining("offline");
    }
}
