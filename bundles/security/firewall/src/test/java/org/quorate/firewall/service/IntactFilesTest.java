package org.quorate.firewall.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.firewall.rules.Sites.ENABLED;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.firewall.service.IntactFiles.Settling;

class IntactFilesTest {
    private static final String PATH = "firewall/cluster.fw";

    @TempDir
    Path directory;

    private final List<String> faults = new ArrayList<>();
    private String content = ENABLED;
    private IntactFiles files;

    @BeforeEach
    void restart() throws IOException {
        files = new IntactFiles(_ -> content, directory);
        assertThat(poll()).isEqualTo(ENABLED);
    }

    private String poll() throws IOException {
        return files.text(PATH, Settling.POLL, faults);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "[OPTONS]\nenable: 1",
                "[OPTIONS\nenable: 1",
                "OPTIONS]\nenable: 1",
                "enable: 1",
                "[RULES]\nenable: 1",
                "[OPTIONS]\nenabel: 1",
                "[OPTIONS]\nenable 1",
                "[OPTIONS]\nenable:",
                "\0\0\0",
                ENABLED + "[RULE]\nIN SSH(ACCEPT)",
                ENABLED + "RULES\nIN SSH(ACCEPT)",
                ENABLED + "[IPSET management]\nIPSET blacklist]\n192.0.2.1"
            })
    void aDamagedFileChangesNothingEvenAfterARestart(String damaged) throws IOException {
        content = damaged;

        assertThat(List.of(poll(), poll(), files.text(PATH, Settling.NONE, faults)))
                .containsOnly(ENABLED);
        restart();
        assertThat(faults).isNotEmpty().allMatch(fault -> fault.matches(PATH + ":[0-9]+: .+; .+"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "[OPTIONS]\nenable: 0\nunknown: 1",
                "[OPTIONS]\nnf_conntrack_max: 1",
                ENABLED + "[RULES]\nIN ALLOW"
            })
    void anIntactFileIsUsedWhenTwoPollsAgree(String intact) throws IOException {
        content = intact;

        assertThat(List.of(poll(), poll())).containsExactly(ENABLED, intact);
        assertThat(faults).isEmpty();
    }

    @Test
    void theStartOfAGuestIgnoresAFileThatIsBeingWritten() throws IOException {
        content = "";

        assertThat(files.text(PATH, Settling.UNLESS_EMPTY, faults)).isEqualTo(ENABLED);
    }

    @Test
    void anUnreadableFileChangesNothing() throws IOException {
        files = new IntactFiles(
                _ -> {
                    throw new IOException("cannot read");
                },
                directory);

        assertThat(poll()).isEqualTo(ENABLED);
        assertThat(faults).containsExactly("cannot read");
    }
}
