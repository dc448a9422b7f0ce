package org.quorate.integration.site;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Checks the resource settings of the installed unit. Containers often cannot enforce them; {@link ProtectionKernelTest} checks that. */
interface ProtectionCases {
    Site site();

    @Test
    default void theNodeAndItsSliceAreProtectedUnlessTheOperatorOverridesIt() {
        var node = site().node(1);
        var show = "systemctl show -p CPUWeight,IOWeight,MemoryLow,MemorySwapMax,OOMScoreAdjust,ControlGroup ";
        assertThat(node.run(show + "quorate").lines())
                .contains("CPUWeight=1000", "IOWeight=1000", "MemoryLow=1073741824", "MemorySwapMax=0")
                .contains("OOMScoreAdjust=-900", "ControlGroup=/system.slice/quorate.service");
        assertThat(node.run(show + "system.slice").lines())
                .contains("CPUWeight=300", "IOWeight=300", "MemoryLow=1073741824");

        assertThat(node.run("""
                file=/run/systemd/system/quorate.service.d/override.conf
                trap 'rm $file; systemctl daemon-reload' EXIT
                printf '[Service]\\nMemoryLow=4G\\n' | install -D -m 644 /dev/stdin $file
                systemctl daemon-reload
                systemctl show -P MemoryLow quorate""")).isEqualTo("4294967296\n");
    }
}
