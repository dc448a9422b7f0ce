package org.quorate.config.readdress;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.quorate.config.readdress.Samples.list;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NewAddressesTest {
    private static final String CLEAN =
            "n1 link0=10.5.0.1 link1=fd00::1 management=192.0.2.1\nn2 link0=10.5.0.2\nqdevice=192.0.2.9\n";

    @Test
    void aFileFromAnotherEditorReadsLikeACleanOne(@TempDir Path directory) throws Exception {
        var file = Files.writeString(
                directory.resolve("list"),
                "\uFEFF# plan\r\n qdevice = 192.0.2.9\r\n\r\nn2\tlink0=10.5.0.2 # rack 2\r\n"
                        + "n1\u00A0management=192.0.2.1   link1=fd00::1\tlink0=10.5.0.1 ");
        assertThat(NewAddresses.of(Optional.of(file), Optional.empty(), Map.of())
                        .text())
                .isEqualTo(CLEAN);
    }

    @Test
    void optionsAreOneLineAndExcludeAFile() throws Exception {
        var options = Map.of("link1", "10.5.1.3", "force", "1");
        assertThat(NewAddresses.of(Optional.empty(), Optional.of("n3"), options))
                .isEqualTo(list("n3 link1=10.5.1.3"));
        assertThatThrownBy(() -> NewAddresses.of(Optional.of(Path.of("list")), Optional.empty(), options))
                .hasMessageContaining("give either FILE, or --node");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            n1 link0=10.5.1                     | must be a complete IP address
            n1 link0=10.5.0.010                 | must be a complete IP address
            n1 link0=10.5.0.256                 | must be a complete IP address
            n1 link0=10.5.0.1/24                | omit host names, ports and prefix lengths
            n1 link0=host                       | omit host names, ports and prefix lengths
            n1 link8=10.5.0.1                   | must be link0=ADDRESS to link7=ADDRESS
            n1 10.5.0.1                         | must be link0=ADDRESS to link7=ADDRESS
            n1 link0=0.0.0.0                    | at which other machines reach this one
            n1 management=127.0.1.1             | at which other machines reach this one
            n1 link0=10.5.0.1 link0=10.5.0.4    | link0 is given already
            n1                                  | which has no address
            link0=10.5.0.1                      | a line begins with the name of a node
            n2 link1=10.5.1.2                   | which has an earlier line
            """)
    void anInvalidLineIsNamed(String line, String problem) {
        assertThatThrownBy(() -> NewAddresses.parse("n2 link0=10.5.0.2\n" + line, "list"))
                .hasMessageStartingWith("list:2: ")
                .hasMessageContaining(problem);
    }

    @Test
    void anEmptyListIsRefused() {
        assertThatThrownBy(() -> NewAddresses.parse("# nothing\n", "list")).hasMessageContaining("lists no node");
    }
}
