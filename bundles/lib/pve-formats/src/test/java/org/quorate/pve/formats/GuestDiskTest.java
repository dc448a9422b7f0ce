package org.quorate.pve.formats;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.api.Test;

class GuestDiskTest {
    @Test
    void findsTheKeysThatHoldVolumes() throws Exception {
        var settings = Map.of("scsi0", "a1:x", "scsihw", "lsi", "scsi31", "a1:y", "unused2", "a1:z", "mp0", "/srv");
        assertThat(GuestDisk.all(GuestType.QEMU, settings))
                .extracting(GuestDisk::key)
                .containsExactly("scsi0", "unused2");
        assertThat(GuestDisk.all(GuestType.LXC, settings))
                .extracting(GuestDisk::key)
                .containsExactly("mp0", "unused2");
    }

    @Test
    void replacesTheVolumeAndKeepsTheOptions() throws Exception {
        var disk = GuestDisk.parse("ide0", "ssd=1, file=local:100/a.raw,cache=none");
        assertThat(disk.withVolume("nas:100/b.raw").withSize(3L << 29).format())
                .isEqualTo("nas:100/b.raw,cache=none,size=1536M,ssd=1");
        assertThat(disk.isCdrom()).isFalse();
        assertThat(GuestDisk.parse("ide2", "none,media=cdrom").isCdrom()).isTrue();
    }

    @Test
    void recognizesARequestForANewVolume() throws Exception {
        assertThat(GuestDisk.parse("rootfs", "local:0.5").requestedBytes()).hasValue(1L << 29);
        assertThat(GuestDisk.parse("rootfs", "local:0.01").requestedBytes()).hasValue(11L << 20);
        assertThat(GuestDisk.parse("rootfs", "local:100/a.raw").requestedBytes())
                .isEmpty();
    }

    @Test
    void refusesASecondVolume() {
        assertThatThrownBy(() -> GuestDisk.parse("ide0", "local:1,file=/dev/sda"))
                .hasMessageContaining("ide0: volume is given twice");
        assertThatThrownBy(() -> GuestDisk.parse("ide0", "size=1G")).hasMessageContaining("volume is missing");
    }
}
