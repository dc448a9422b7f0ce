package org.quorate.rest.terminal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class PseudoTerminalTest {
    private static PseudoTerminal start(String script) throws IOException {
        return PseudoTerminal.start(List.of("/bin/sh", "-c", script), 80, 24);
    }

    /** Reads until the output ends with {@code suffix}, or the channel ends. */
    private static String readUntil(PseudoTerminal terminal, String suffix) throws IOException {
        var text = new StringBuilder();
        while (!text.toString().endsWith(suffix)) {
            byte[] bytes = terminal.read();
            if (bytes.length == 0) {
                break;
            }
            text.append(new String(bytes, UTF_8));
        }
        return text.toString();
    }

    @Test
    void theProgramSeesTheSizeAndItsOutputOutlastsIt() throws Exception {
        try (var terminal = start("stty size </dev/tty; read word; stty size; echo $TERM $word")) {
            assertThat(readUntil(terminal, "\n")).isEqualTo("24 80\r\n");
            terminal.resize(132, 50);
            terminal.write("go\r".getBytes(UTF_8));
            assertThat(readUntil(terminal, "never")).isEqualTo("go\r\n50 132\r\nxterm-256color go\r\n");
        }
    }

    @Test
    void controlCInterrupts() throws Exception {
        try (var terminal = start("echo ready; exec cat")) {
            readUntil(terminal, "\n");
            terminal.write(new byte[] {3});
            assertThat(readUntil(terminal, "never")).isIn("^C", "");
        }
    }

    @Test
    void aProgramThatIgnoresTheHangupIsKilled() throws Exception {
        try (var terminal = start("trap '' HUP; echo $$; exec sleep 600")) {
            var program = ProcessHandle.of(
                            Long.parseLong(readUntil(terminal, "\n").strip()))
                    .orElseThrow();
            hangUp(terminal);
            assertThat(program.isAlive()).isFalse();
            assertThatThrownBy(terminal::read).hasMessageContaining("closed");
        }
    }

    private static void hangUp(PseudoTerminal terminal) {
        terminal.close();
    }

    @Test
    void aMissingProgramIsReportedOnTheTerminal() throws Exception {
        try (var terminal = PseudoTerminal.start(List.of("/nonexistent/lxc-console"), 80, 24)) {
            assertThat(readUntil(terminal, "never")).contains("/nonexistent/lxc-console");
        }
    }
}
