package org.quorate.pve.formats;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.access.Realm;
import org.quorate.health.Severity;
import org.quorate.spi.files.FileProblem;

class DomainsConfigTest {
    private static final String HEAD = "ldap: corp\n\tserver1 a\n";

    private static DomainsConfig parse(String text) {
        return DomainsConfig.parse(text.getBytes(UTF_8));
    }

    @ParameterizedTest
    @ValueSource(strings = {"#\tserver1 old\n", "\t# note\n", "#\r\n", "stray line\n"})
    void aCommentOrStrayLineKeepsLdaps(String line) {
        var config = parse(HEAD + line + "\tmode ldaps\n");
        assertThat(config.realms())
                .containsKeys("pam", "pve")
                .containsEntry("corp", new Realm("ldap", "corp", Map.of("server1", "a", "mode", "ldaps")));
        assertThat(config.tlsDowngrade("corp")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "\n\tmode ldaps\n",
                "#\nmode ldaps\n",
                "#\nmode: ldaps\n",
                "#\n\tmode: ldap+starttls\n",
                "#\n\tmode=ldaps\n",
                "#\n\tMode ldaps\n",
                "#\n\tmdoe ldaps\n",
                "#\n\tmode\n",
                "#\n\tsecure 1 # TLS\n",
                "\n\tsecure 1\n",
                "\tmode ldap\n\tmode ldaps\n",
                "#\n\tmode ldaps\n\nldap: corp\n\tserver1 b\n",
            })
    void anIneffectiveTlsSettingIsReportedWithItsLine(String rest) {
        assertThat(parse(HEAD + rest).tlsDowngrade("corp").orElseThrow().toString())
                .startsWith("domains.cfg: line 4: this TLS setting has no effect, so realm corp");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "#\tmode ldaps\n",
                "stray line\n",
                "\tsecure 0\n",
                "\tmode ldap\n\tmode ldap\n",
                "\tmode ldap\n\tsecure 1\n",
                "\tcomment ldaps\n",
                "\nldap: other\n\n\tmode ldaps\n"
            })
    void intendedPlainLdapStaysUsable(String rest) {
        assertThat(parse(HEAD + rest).tlsDowngrade("corp")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"secure", "secure 1", "secure Yes"})
    void everySpellingOfSecureEnablesTls(String line) {
        assertThat(parse(HEAD + "\t" + line).realms())
                .containsEntry("corp", new Realm("ldap", "corp", Map.of("server1", "a", "secure", "1")));
    }

    @Test
    void problemsQuoteNoValue() {
        assertThat(parse(HEAD + "password hidden\n\tpassword=hidden\n\n\tpassword hidden\n")
                        .problems())
                .hasSize(3)
                .noneMatch(problem -> problem.toString().contains("hidden"));
    }

    private static List<FileProblem> critical(String text) {
        return parse(text).check(List.of("radius")).stream()
                .filter(problem -> problem.severity() == Severity.CRITICAL)
                .toList();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "pve: pve\n#\n\ttfaa type=oath\n",
                "\uFEFFpve: pve\r\n#\r\n\tTFA type=oath",
                "pve: pve\n#\n\t2fa oath\n",
                "pve: pve\n#\n\tsecond-factor type=oath\n",
                "pve: pve\n#\n\ttfa=type=oath\n",
                "pve: pve\n#\n\ttfa\u00A0type=oath\n",
                "pve: pve\n#\n\ttfa: type=oath\n",
                "pve: pve\n#\ntfa: oath\n",
                "pve: pve\n#\ntfa type=oath\n",
                "pve: pve\n\n\ttfa type=oath\n",
                "pve: pve\n#\n\ttfa type=oath\n\npve: pve\n",
                "#\n#\n\ttfa type=oath\npve: pve\n",
                "pam: pam\n\ttfa type=oath\nPve: pve\n\ttfa type=oath\n",
            })
    void anIneffectiveSecondFactorIsCritical(String text) {
        assertThat(critical(text)).singleElement().satisfies(problem -> {
            assertThat(problem.line()).isEqualTo(text.startsWith("pam") ? 4 : 3);
            assertThat(problem.message()).contains("log in with only a password");
        });
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "pve: pve\n\ttfa type=oath\n",
                "pve: pve\n\ttfa type=oath\n\ttfaa type=oath\n",
                "pve: pve\n#\ttfa type=oath\n\t# tfa type=oath\n",
                "\uFEFF# tfa type=oath\npve: pve\n",
                "pve: pve\n\tcomment type=oath comes later\n",
                "radius: r\n\tmfa push\n",
            })
    void anEffectiveOrAbsentSecondFactorIsNotCritical(String text) {
        assertThat(critical(text)).isEmpty();
    }
}
