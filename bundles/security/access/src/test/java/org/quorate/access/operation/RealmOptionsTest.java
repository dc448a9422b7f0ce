package org.quorate.access.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.access.Realm;
import org.quorate.pve.edit.DigestParameter;
import org.quorate.pve.edit.UpdateParameters;
import org.quorate.spi.operation.OperationException;

class RealmOptionsTest {
    private static final Map<String, String> PRESENT = Map.of("server1", "dc", "domain", "example.org", "typo", "1");

    @Test
    void repliesHaveJsonTypesAndNoSecrets() {
        var realm = new Realm(
                "ldap",
                "corp",
                Map.of(
                        "port",
                        "636",
                        "default",
                        "1",
                        "verify",
                        "no",
                        "comment",
                        "a%3A b",
                        "password",
                        "hidden",
                        "tfa",
                        "type=yubico,key=hidden"));
        assertThat(RealmOptions.shown(realm))
                .isEqualTo(
                        Map.of("port", 636L, "default", true, "verify", true, "comment", "a: b", "tfa", "type=yubico"));
        assertThat(RealmOptions.listed(realm).tfa()).hasValue("yubico");
    }

    @Test
    void valuesAreStoredAsTheFileExpectsThem() {
        var given = Map.of("verify", "false", "comment", "a\nb", "server2", "");
        assertThat(RealmOptions.changes("ad", PRESENT, given, new UpdateParameters(DigestParameter.ANY, "typo")))
                .isEqualTo(Map.of("verify", "0", "comment", "a%0Ab", "server2", "", "typo", ""));
    }

    @ParameterizedTest
    @CsvSource({
        "mode, tls,",
        "port, 0,",
        "sever2, dc,",
        "sever2, '',",
        "server1, '',",
        "comment, a, domain",
        "comment, a, none"
    })
    void invalidChangesAreRefused(String key, String value, String delete) {
        assertThatThrownBy(() -> RealmOptions.changes(
                        "ad", PRESENT, Map.of(key, value), new UpdateParameters(DigestParameter.ANY, delete)))
                .isInstanceOf(OperationException.class);
    }
}
