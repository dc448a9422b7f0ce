package quorate.notifications.service;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.spi.files.FileProblem;
import quorate.notifications.config.ConfigProblems;
import quorate.notifications.config.NotificationConfig;

class NotificationFileCheckTest {
    private static final String FILE = """
            smtp: mail
            \tserver 127.0.0.1
            \tfrom-address pve@example.org
            \tmailto ops@example.org
            \tusername pve
            \tauthor Cluster\u00a0One

            webhook: hook
            \turl https://example.org/{{ secrets.key }}
            \tmethod post

            matcher: errors
            \tmatch-field exact:hostname=n1
            \ttarget mail
            """;
    private static final String SECRETS = "smtp: mail\n\tpassword hunter2\n";

    private static List<FileProblem> check(String path, String text) {
        return new NotificationFileCheck().check(path, text.getBytes(UTF_8));
    }

    @Test
    void aMissingSecretIsLeftToTheHealthCheck() {
        assertThat(check(NotificationConfig.FILE, FILE)).isEmpty();
        assertThat(check(NotificationConfig.PRIVATE_FILE, SECRETS)).isEmpty();
        var both = NotificationConfig.parse(FILE.replace("author", "autor").getBytes(UTF_8), SECRETS.getBytes(UTF_8));
        assertThat(ConfigProblems.betweenFiles(both)).singleElement().asString().contains("line 9", "hook");
    }

    /** A tilde stands for a no-break space. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            'author '    | 'author~ '    | 6
            'author '    | author~       | 6
            username pve | username pve~ | 5
            hostname=n1  | hostname=n1~  | 13
            target mail  | target mail~  | 14
            errors       | errors~       | 12
            """)
    void aNoBreakSpaceIsReportedWithItsLine(String valid, String typed, int line) {
        assertThat(check(NotificationConfig.FILE, FILE.replace(valid, typed.replace('~', '\u00a0'))))
                .anySatisfy(problem -> {
                    assertThat(problem.line()).isEqualTo(line);
                    assertThat(problem.message()).contains("U+00A0", "remove");
                });
    }

    @ParameterizedTest
    @CsvSource({"password~hunter2", "password hunter2~", "hunter2~"})
    void aProblemOfThePrivateFileNamesTheCharacterButNoSecret(String line) {
        assertThat(check(NotificationConfig.PRIVATE_FILE, "smtp: mail\n\t" + line.replace('~', '\u00a0')))
                .singleElement()
                .satisfies(problem -> {
                    assertThat(problem.line()).isEqualTo(2);
                    assertThat(problem.message()).contains("U+00A0", "remove").doesNotContain("hunter2");
                });
    }
}
