package org.quorate.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.config.HeuristicsOptions.Command;

class HeuristicsOptionsTest {
    private static ClusterConfig cluster(String lines) throws ConfigurationException {
        return ClusterConfig.parse(
                "quorum {\ndevice {\nmodel: net\nheuristics {\n" + lines.replace(',', '\n') + "\n}\n}\n}\n"
                        + "totem {\nversion: 2\ncluster_name: a\n}\n"
                        + "nodelist {\nnode {\nnodeid: 1\nring0_addr: 127.0.0.1\n}\n}\n",
                "f");
    }

    @Test
    void theTimersDeriveFromThoseOfTheDevice() throws ConfigurationException {
        assertThat(HeuristicsOptions.of(cluster("mode: on,exec_a: /bin/true")))
                .isEqualTo(new HeuristicsOptions(
                        List.of(new Command("a", List.of("/bin/true"))),
                        true,
                        Duration.ofSeconds(5),
                        Duration.ofSeconds(15),
                        Duration.ofSeconds(30)));
    }

    @Test
    void quotesAndBackslashesGroupArguments() throws ConfigurationException {
        var options = HeuristicsOptions.of(cluster("mode: sync,exec_a: /bin/x  \"a b\" c\\ d \"\" \"e\\\"\\n\""));
        assertThat(options.commands().getFirst().arguments()).containsExactly("/bin/x", "a b", "c d", "", "e\"\\n");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '#',
            value = {
                "mode: yes,exec_a: /bin/true              # false # f:5: quorum.device.heuristics.mode: found \"yes\", is invalid",
                "exec_a: /bin/true                        # false # is missing, so the commands do not run",
                "mode: on                                 # false # has no effect without a valid command",
                "mode: on,exec_a: ping host               # false # absolute path",
                "mode: on,exec_a: /bin/sh -c \"a          # false # ends inside quotes",
                "mode: on,exec_a: /bin/a | /bin/b         # true  # runs without a shell",
                "mode: on,exec_a: /bin/true,interval: 5s  # true  # f:7: quorum.device.heuristics.interval",
                "mode: on,exec_a: /bin/true,exec: /bin/b  # true  # is an unknown key"
            })
    void aMistakeIsAWarning(String lines, boolean enabled, String warning) throws ConfigurationException {
        var cluster = cluster(lines);
        assertThat(cluster.warnings()).anyMatch(text -> text.contains(warning));
        assertThat(HeuristicsOptions.of(cluster).enabled()).isEqualTo(enabled);
    }
}
