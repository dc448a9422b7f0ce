package org.quorate.integration.site;

import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.quorate.integration.packages.Debian;

class HardwareTest {
    private static final List<List<?>> VALUES = List.of(
            List.of(Debian.values()),
            List.of("seabios", "ovmf"),
            List.of("pc", "q35"),
            List.of("scsi", "virtio", "sata", "ide"),
            List.of(true, false),
            List.of("raw", "qcow2"),
            List.of(1, 2));

    /** These buses cannot have an I/O thread. */
    private static final Set<List<Object>> IMPOSSIBLE = Set.of(List.of("sata", true), List.of("ide", true));

    @Test
    void theMatrixHasEveryPossiblePair() {
        var possible = pairs(VALUES).filter(pair -> !IMPOSSIBLE.contains(pair)).collect(toSet());
        var covered = Hardware.MATRIX.stream()
                .flatMap(row ->
                        pairs(row.values().stream().<List<?>>map(List::of).toList()))
                .collect(toSet());
        assertThat(covered).hasSize(106).isEqualTo(possible);
    }

    /** Combines each value of a factor with each value of the later factors. No two factors share a value. */
    private static Stream<List<Object>> pairs(List<List<?>> factors) {
        return IntStream.range(0, factors.size())
                .boxed()
                .flatMap(index -> factors.get(index).stream()
                        .flatMap(first -> factors.stream()
                                .skip(index + 1)
                                .flatMap(List::stream)
                                .map(second -> List.<Object>of(first, second))));
    }
}
