package org.quorate.cluster.operations;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.osgi.framework.Version;
import org.quorate.access.RootCaller;
import org.quorate.operations.DirectCalls;

class VersionOperationsTest {
    @ParameterizedTest
    @CsvSource({"false, 9.1.0, 9.1", "true, 0.3.1, 0.3"})
    void theSettingSelectsWhatClientsCompare(boolean legacy, String version, String release) throws Exception {
        var calls = new DirectCalls(new VersionOperations(new Version("0.3.1.SNAPSHOT"), () -> legacy));
        for (var route : List.of("GET /version", "GET /nodes/n1/version")) {
            assertThat(calls.request(new RootCaller(), route))
                    .isEqualTo(Map.of("version", version, "release", release, "repoid", "quorate", "quorate", "0.3.1"));
        }
    }
}
