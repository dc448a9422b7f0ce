package org.quorate.cli.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.launcher.StartException;

class CorosyncToolTest {
    @Test
    void allWordsButHomeAndJsonGoToTheNodeAsTheyAre() throws StartException {
        var words = List.of("-g", "--home", "/n1", "a key");
        assertThat(CorosyncTool.Request.of("corosync-cmapctl", words))
                .isEqualTo(new CorosyncTool.Request(Path.of("/n1"), "corosync-cmapctl '-g' 'a key'"));
        assertThat(CorosyncTool.Request.of("corosync-cfgtool", List.of("--home=/n1", "--json", "-s"))
                        .command())
                .isEqualTo("json (corosync-cfgtool '-s')");
    }

    @Test
    void theNodeGetsThePlaceOfAFile() throws StartException {
        var here = Path.of("").toAbsolutePath();
        assertThat(command("corosync-cmapctl", "-p", "keys")).isEqualTo("corosync-cmapctl '-p' '" + here + "/keys'");
        assertThat(command("corosync-cmapctl", "-s", "k", "bin", "b")).endsWith("'bin' '" + here + "/b'");
        assertThat(command("corosync-cmapctl", "-s", "k", "bin", "-")).endsWith("'bin' '-'");
        assertThat(command("corosync-quorumtool", "-p", "-l")).isEqualTo("corosync-quorumtool '-p' '-l'");
    }

    private static String command(String program, String... words) throws StartException {
        var all = new ArrayList<>(List.of("--home", "/n1"));
        all.addAll(List.of(words));
        return CorosyncTool.Request.of(program, all).command();
    }

    @Test
    void aWordCannotEndItsQuotes() throws StartException {
        assertThat(CorosyncTool.Request.of("corosync-cmapctl", List.of("--home", "/h", "a'; exit"))
                        .command())
                .isEqualTo("corosync-cmapctl 'a'\\''; exit'");
    }

    @Test
    void theHomeNeedsAValue() {
        assertThatThrownBy(() -> CorosyncTool.Request.of("corosync-cmapctl", List.of("--home")))
                .isInstanceOf(StartException.class);
    }
}
