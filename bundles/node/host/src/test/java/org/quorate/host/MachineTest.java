package org.quorate.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MachineTest {
    @TempDir
    Path proc;

    @Test
    void coresAreCountedOnceAndTheCacheIsNotUsedMemory() throws IOException {
        Files.writeString(
                proc.resolve("cpuinfo"),
                IntStream.range(0, 8)
                        .mapToObj(cpu -> "processor\t: %d\nmodel name\t: Test\nphysical id\t: %d\ncore id\t\t: %d\n\n"
                                .formatted(cpu, cpu / 4, cpu % 2))
                        .collect(Collectors.joining()));
        assertThat(new Machine(proc).processors())
                .isEqualTo(new Machine.CpuInfo(8, 4, 2, "Test", Optional.empty(), Optional.empty()));
        assertThat(Machine.memory(Map.of("MemTotal", "10 kB", "MemFree", "1 kB", "MemAvailable", "6 kB")))
                .isEqualTo(new Machine.Space(10_240, 1024, 6144, 6144, 4096));
    }
}
