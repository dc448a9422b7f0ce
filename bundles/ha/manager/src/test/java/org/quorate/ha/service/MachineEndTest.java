package org.quorate.ha.service;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class MachineEndTest {
    @Test
    void itIsWhatSystemdIsAboutToStart() {
        assertThat(MachineEnd.of("")).isEqualTo(MachineEnd.NONE);
        assertThat(MachineEnd.of(" 77 quorate.service restart running\n")).isEqualTo(MachineEnd.NONE);
        assertThat(MachineEnd.of("101 quorate.service stop running\n102 poweroff.target start waiting\n"))
                .isEqualTo(MachineEnd.OFF);
        assertThat(MachineEnd.of("102 reboot.target  start waiting\n")).isEqualTo(MachineEnd.REBOOT);
    }
}
