package org.quorate.guest.lxc;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Covers cgroup v2 with files, because {@link LxcRuntimeTest} sees only the version of its machine. */
class CgroupsTest {
    @Test
    void readsTheUnifiedHierarchy(@TempDir Path mount) throws IOException {
        var files = Map.of(
                "cgroup.controllers",
                "cpu",
                "cpuset.cpus.effective",
                "0-2,8",
                "ct/memory.swap.max",
                "max",
                "ct/cpu.stat",
                "usage_usec 7\nuser_usec 3",
                "ct/memory.current",
                "1000",
                "ct/memory.stat",
                "file 500\ninactive_file 300",
                "ct/io.stat",
                "7:0 rbytes=1 wbytes=2 rios=9",
                "ct/ns/cgroup.events",
                "populated 1\nfrozen 1",
                "ct/ns/init.scope/cgroup.procs",
                "41\n42\n",
                "lxc/100/cgroup.events",
                "populated 1");
        for (var file : files.entrySet()) {
            Files.createDirectories(mount.resolve(file.getKey()).getParent());
            Files.writeString(mount.resolve(file.getKey()), file.getValue());
        }
        var cgroups = new Cgroups(mount, "0::/init.scope");
        assertThat(cgroups.host()).isEqualTo(new LxcConfig.Host(true, true, List.of(0, 1, 2, 8)));
        assertThat(cgroups.counters("ct"))
                .isEqualTo(Map.of("cputime", 7000L, "mem", 700L, "diskread", 1L, "diskwrite", 2L));
        assertThat(cgroups.processes("ct")).containsExactly(41L, 42L);
        assertThat(cgroups.isFrozen("ct")).isTrue();
        assertThat(cgroups.isRunByProxmox(100)).isTrue();
        assertThat(cgroups.isRunByProxmox(101)).isFalse();
    }
}
