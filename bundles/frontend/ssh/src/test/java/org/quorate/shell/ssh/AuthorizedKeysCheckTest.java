package org.quorate.shell.ssh;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class AuthorizedKeysCheckTest {
    private static final String KEY =
            "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAID0P+szjgvIzbE9uXG4tGVdiNOeae36g3kr7nRXmV0Ri ann";

    @Test
    void linesThatOpenNoShellAreReportedWithoutTheirText() {
        var file = String.join("\r\n", "\uFEFF" + KEY, "# note", "", KEY, "hunter2", "command=\"true\" " + KEY);
        var problems = new AuthorizedKeysCheck().check("priv/authorized_keys", file.getBytes(UTF_8));
        assertThat(problems).extracting(problem -> problem.line()).containsExactly(1, 5, 6);
        assertThat(problems.getFirst().message()).contains("byte order mark");
        assertThat(problems.toString()).doesNotContain("hunter2");
    }
}
