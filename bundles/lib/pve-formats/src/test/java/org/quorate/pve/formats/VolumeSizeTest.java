package org.quorate.pve.formats;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class VolumeSizeTest {
    @Test
    void roundsUpToWholeBlocks() {
        assertThat(VolumeSize.parse("0")).hasValue(0);
        assertThat(VolumeSize.parse("1")).hasValue(4096);
        assertThat(VolumeSize.parse("1025K")).hasValue(1028 * 1024);
        assertThat(VolumeSize.parse("3M")).hasValue(3 << 20);
        assertThat(VolumeSize.parse("999999999999999")).hasValue(1_024_000_000_000_000_000L);
    }
}
