package org.quorate.pve.formats;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.access.Realm;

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
}
