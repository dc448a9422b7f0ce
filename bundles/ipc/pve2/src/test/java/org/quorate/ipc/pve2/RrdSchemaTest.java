package org.quorate.ipc.pve2;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RrdSchemaTest {
    @ParameterizedTest
    @CsvSource({
        "pve2.3-vm/100, 5:web:running:0:1700000000:2:0.5, pve-vm-9.0/100, 1700000000:2:0.5:U:U:U:U:U:U:U:U:U:U:U:U:U:U:U",
        "pve-storage-10.1/n1/local, 1700000000:9:1e3:7, pve-storage-9.0/n1/local, 1700000000:9:1e3",
        "pve2-storage/n1/local, 1700000000:1 FLUSHALL:, pve-storage-9.0/n1/local, 1700000000:U:U"
    })
    void otherVersionsArePaddedOrCut(String key, String measurement, String path, String values) {
        var update = RrdSchema.update(key, measurement, RrdSchema.Release.V9).orElseThrow();
        assertThat(List.of(update.path(), update.values())).containsExactly(path, values);
    }

    @ParameterizedTest
    @ValueSource(strings = {"pve2-storage/../etc", "pve2-storage/n1", "pve2-storage/n1/a b", "other/n1/local"})
    void otherKeysHaveNoArchive(String key) {
        assertThat(RrdSchema.update(key, "1700000000:1:1", RrdSchema.Release.V9))
                .isEmpty();
    }
}
