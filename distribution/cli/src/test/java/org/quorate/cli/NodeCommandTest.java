package org.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.cli.options.Commands;
import org.quorate.launcher.NodeRequest;
import org.quorate.launcher.StartException;

class NodeCommandTest {
    @Test
    void localIsTheSameAsTheLocalEngine() throws StartException {
        assertThat(request("--local")).isEqualTo(request("--engine local"));
        assertThat(request("--local").engine()).contains("local");
        assertThat(request("--rest=127.0.0.1:0").engine()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "--local --engine totem | only one of them",
                "--engine corosnyc | --engine: found corosnyc, must be one of totem, corosync, local",
                "--ssh host | --ssh: found host, must be a port"
            })
    void invalidOptionsAreRejected(String arguments, String message) {
        assertThatThrownBy(() -> request(arguments))
                .isInstanceOf(StartException.class)
                .hasMessageContaining(message);
    }

    @ParameterizedTest
    @CsvSource({"--metric, unknown option --metric", "--metrics, must be a port"})
    void anInvalidOptionOfTheServiceNamesItsFile(String option, String message) {
        assertThatThrownBy(() -> NodeCommand.run(List.of("--home", "/h", option, "x"), "/etc/default/quorate"))
                .hasMessageContainingAll(message, "QUORATE_OPTIONS", "/etc/default/quorate")
                .isInstanceOfSatisfying(
                        StartException.class, e -> assertThat(e.exitCode()).isEqualTo(2));
    }

    private static NodeRequest request(String arguments) throws StartException {
        return Commands.parse("quorate node", new NodeCommand(), List.of(("--home /h " + arguments).split(" ")))
                .request();
    }
}
