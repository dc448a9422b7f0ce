package quorate.notifications.config;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.events.Severity;
import quorate.notifications.core.Notification;
import quorate.notifications.core.Topic;

class NotificationConfigTest {
    /** A Monday at 10:00. */
    private static final Notification MESSAGE = Notification.of(
            "",
            Instant.parse("2026-03-02T10:00:00Z").toEpochMilli(),
            "title",
            "text",
            List.of(new Topic("fencing", Severity.ERROR, "n3", ""), new Topic("health", Severity.WARNING, "n1", "")));

    private static NotificationConfig parse(String text, String secrets) {
        return NotificationConfig.parse(text.getBytes(UTF_8), secrets.getBytes(UTF_8));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            true  | mode any
            false | disable true
            true  | match-field exact:type=replication,fencing
            false | match-field exact:job-id=100-0
            true  | match-field regex:hostname=^n[13]$
            true  | match-field exact:type=health; invert-match true
            false | match-field exact:type=health; match-severity error
            false | match-severity info,notice
            true  | match-severity info; match-severity error; mode any
            true  | match-calendar mon..fri 9:00-17:00
            true  | match-calendar sat-tue,thu 10-11
            false | match-calendar sat,sun 0-24
            false | match-calendar 8-10
            """)
    void matchersRouteByTheirRules(boolean routed, String rules) {
        var config = parse("matcher: default-matcher\n\ttarget mail-to-root\n " + rules.replace(';', '\n'), "");
        assertThat(ConfigProblems.of(config)).isEmpty();
        assertThat(config.route(MESSAGE, ZoneOffset.UTC).contains("mail-to-root"))
                .isEqualTo(routed);
    }

    @Test
    void aMatcherThatCannotDeliverIsReported() {
        var config = parse("matcher: typo\n match-field exact:type=vzdump,fence\n match-field exact:typ=fencing\n", "");
        assertThat(ConfigProblems.of(config))
                .hasSize(3)
                .asString()
                .contains("the type 'fence'", "the field 'typ'", "has no target");
    }

    @Test
    void aFileFromWindowsReadsLikeACleanOne() {
        var clean = "smtp: mail\n\tserver m\n\tmailto a@example.com\n\tmailto b@example.com\n";
        var secret = "smtp: mail\n\tpassword p w\n";
        UnaryOperator<String> saved = text -> "\uFEFF"
                + text.replace("\n", " \r\n# note\r\n").replace("\t", "  ").replace("mailto ", "mailto\t");
        assertThat(parse(saved.apply(clean), saved.apply(secret)).entries())
                .isEqualTo(parse(clean, secret).entries());
    }

    @Test
    void problemsNameTheirLineAndSilenceNothing() {
        var config = parse("""
                gotify: phone
                  server https://gotify.example.com

                matcher: default-matcher
                  target mail-to-root
                  target phone
                  target gone
                  match-severity info
                  match-severity eror
                  coment x
                """, "gotify: phone\n  token t\n\n  hunter2\n");
        assertThat(config.route(MESSAGE, ZoneOffset.UTC)).containsExactly("mail-to-root");
        assertThat(ConfigProblems.of(config))
                .hasSize(5)
                .asString()
                .contains(
                        "line 1: phone receives nothing from Quorate: type gotify is not supported",
                        "line 7: the target 'gone' does not exist",
                        "line 9: default-matcher matches everything: match-severity must be",
                        "line 10: unknown key 'coment'",
                        "priv/notifications.cfg: line 4")
                .doesNotContain("hunter2");
    }
}
