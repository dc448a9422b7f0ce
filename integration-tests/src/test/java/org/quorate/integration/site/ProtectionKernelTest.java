package org.quorate.integration.site;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.integration.nodes.Await;

/** Checks the node's protection from guests with Debian's kernel, which has all controllers of cgroup v2. */
@Tag("system")
@Tag("soak")
class ProtectionKernelTest {
    @Test
    void aStartingNodeOutweighsBusyGuests(@TempDir Path directory) throws IOException {
        try (var vm = new KernelVm(directory)) {
            vm.boot();
            Await.match("^[1-9]", () -> vm.run("systemctl show -P MainPID quorate"));
            vm.run(BusyGuests.start(BusyGuests.PER_CORE));

            // Under emulation, the node's start needs the processor for minutes.
            var microseconds = vm.run("""
                    used() { read -r _ value </sys/fs/cgroup/$1/cpu.stat; echo $value; }
                    node=$(used system.slice/quorate.service) guests=$(used machine.slice)
                    until [ $(($(used machine.slice) - guests)) -gt 5000000 ]; do sleep 2; done
                    echo $(($(used system.slice/quorate.service) - node))
                    echo $(($(used machine.slice) - guests))""").lines().map(Long::parseLong).toList();
            // The slices' weights are 3 to 1. Without them, the node would get at most as much as the guests.
            assertThat(microseconds.getFirst()).isGreaterThan(microseconds.getLast() * 3 / 2);

            assertThat(vm.run("""
                    cat /proc/$(systemctl show -P MainPID quorate)/oom_score_adj
                    cd /sys/fs/cgroup/system.slice
                    grep . {,quorate.service/}{cpu.weight,io.weight,memory.low} quorate.service/memory.swap.max""").lines())
                    .contains("-900", "cpu.weight:300", "io.weight:default 300", "memory.low:1073741824")
                    .contains("quorate.service/cpu.weight:1000", "quorate.service/io.weight:default 1000")
                    .contains("quorate.service/memory.low:1073741824", "quorate.service/memory.swap.max:0");
            assertThat(vm.run(BusyGuests.COUNT)).isEqualTo(BusyGuests.PER_CORE + "\n");
        }
    }
}
