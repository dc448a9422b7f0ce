package org.quorate.cli.options;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.launcher.StartException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

class CommandsTest {
    @Command
    static final class Example {
        @Option(names = "--home", paramLabel = "DIR", required = true)
        Path home = Path.of("");

        @Option(names = "--nodes")
        @Range(min = 1, max = 32)
        int nodes = 3;

        @Option(names = "-c")
        String text = "";

        @Option(names = "--detach")
        boolean detach;

        @Parameters(arity = "0..1", index = "0")
        List<String> rest = new ArrayList<>();
    }

    @Test
    void aValueFollowsItsOptionOrAnEqualsSign() throws StartException {
        var example = parse("--home", "/a/../b", "--nodes=5", "--detach", "--detach", "status");
        assertThat(example.home).isEqualTo(Path.of("/b"));
        assertThat(example.nodes).isEqualTo(5);
        assertThat(example.detach).isTrue();
        assertThat(example.rest).containsExactly("status");
    }

    @Test
    void anAbsentOptionKeepsItsDefault() throws StartException {
        assertThat(parse("--home", "a").nodes).isEqualTo(3);
    }

    @ParameterizedTest
    @ValueSource(strings = {"--detach", "-x", "\"a b\"", "${sys:user.home}", "a=b,c", ""})
    void aValueIsNotInterpreted(String value) throws StartException {
        assertThat(parse("--home", "a", "-c", value).text).isEqualTo(value);
    }

    @Test
    void anArgumentFileIsNotExpanded(@TempDir Path directory) throws IOException, StartException {
        var argument = "@" + Files.writeString(directory.resolve("arguments"), "--detach");
        assertThat(parse("--home", "a", argument).rest).containsExactly(argument);
    }

    @Test
    void twoDashesEndTheOptions() throws StartException {
        assertThat(parse("--home", "a", "--", "--detach").rest).containsExactly("--detach");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "--detach | --home DIR is missing",
                "--hom /a | unknown option --hom; valid options are --detach, --home, --nodes, -c",
                "--home | --home needs a value",
                "--home a --home b | --home is given twice",
                "--home a b c | unexpected c",
                "--home a --nodes 99 | --nodes: found 99, must be a number from 1 to 32",
                "--home a --nodes -1 | --nodes: found -1, must be a number from 1 to 32",
                "--home a --nodes x | --nodes: found x, must be a number from 1 to 32"
            })
    void invalidArgumentsAreRejected(String arguments, String message) {
        assertThatThrownBy(() -> parse(arguments.split(" ")))
                .isInstanceOfSatisfying(
                        StartException.class, e -> assertThat(e.exitCode()).isEqualTo(2))
                .hasMessageStartingWith("quorate test: " + message);
    }

    private static Example parse(String... arguments) throws StartException {
        return Commands.parse("quorate test", new Example(), List.of(arguments));
    }
}
