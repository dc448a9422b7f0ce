package org.quorate.inventory.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class MeasurementsTest {
    @Test
    void columnsHaveNamesAndWhatIsUnknownIsLeftOut() {
        var published = Map.of(
                "pve2-node/n1", "86400::1800000000:0.5:8:0.0125:U:1024:512",
                "pve-vm-9.0/100", "10:web:running:0:1800000000:2:0.1");
        var measurements = new Measurements(key -> Optional.ofNullable(published.get(key)));
        assertThat(measurements.ofNode("n1"))
                .containsEntry("uptime", 86400L)
                .containsEntry("load", 0.5)
                .containsEntry("maxmem", 1024L)
                .doesNotContainKeys("level", "iowait", "disk");
        assertThat(measurements.ofGuest("100")).containsEntry("name", "web").containsEntry("status", "running");
        assertThat(measurements.ofNode("n2")).isEmpty();
    }
}
