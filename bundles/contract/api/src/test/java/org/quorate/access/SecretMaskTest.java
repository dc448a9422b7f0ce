package org.quorate.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SecretMaskTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            cannot read https://ann:pw@example.org/a@b c | cannot read https://***@b c
            cannot read https://ann:pw@example.org/a: x  | cannot read https://***@example.org/a: x
            from https://ghp_abc@example.org/            | from https://***@example.org/
            from https://ann:p/w@x@example.org           | from https://***@example.org
            from https://ann:1234@example.org            | from https://***@example.org
            https://ann:two words@example.org/           | https://***@example.org/
            GET https://example.org/?access_token=abc x  | GET https://example.org/?access_token=*** x
            mount -o vers=3,password=a,b //host/share    | mount -o vers=3,password=*** //host/share
            drbdsetup --shared-secret='a b' --x          | drbdsetup --shared-secret=*** --x
            PVEAPIToken=ann@pve!ci=0123-abcd was refused | PVEAPIToken=*** was refused
            https://example.org/index.xml?sig=abc x     | https://example.org/index.xml?sig=*** x
            token=123456-abc                              | token=***
            password=***abc                              | password=***
            Authorization: Bearer abc.def was sent       | Authorization: Bearer *** was sent
            -----BEGIN PRIVATE KEY-----abc-----END x     | -----BEGIN PRIVATE KEY-----***-----END x
            """)
    void aCredentialIsMaskedOnce(String text, String masked) {
        assertThat(SecretMask.text(text)).isEqualTo(masked);
        assertThat(SecretMask.text(masked)).isEqualTo(masked);
        assertThat(SecretMask.isSecret("options", text)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "https://n1:8006/api2/json/access/users/root@pam",
                "https://[fd00::1]:8006/access/users/root@pam",
                "https://example.org/plugins/acme@1.0",
                "https://n1:8006 has refused root@pam",
                "totem token=3000 consensus=3600",
                "tokenid=ci bypass=1 passed=7",
                "200 (password=***)",
                "write password=PASSWORD to the file",
                "give --password without a value"
            })
    void otherTextIsUnchanged(String text) {
        assertThat(SecretMask.text(text)).isEqualTo(text);
    }

    @Test
    void overlappingValuesLeaveNoRemainder() {
        assertThat(SecretMask.values("a abcde b", List.of("abc", "", "cde"))).isEqualTo("a *** b");
    }

    @Test
    void aPasswordOptionHidesItsWholeValue() {
        assertThat(SecretMask.arguments(List.of("--cipassword", "a b", "-password=a b", "--name", "web")))
                .containsExactly("--cipassword", "***", "-password=***", "--name", "web");
    }
}
