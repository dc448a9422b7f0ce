package org.quorate.access.users;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Instant;
import java.util.Map;
import org.apache.commons.codec.binary.Base32;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TotpTest {
    private static Totp rfc(String algorithm, int bytes) {
        var secret = "1234567890".repeat(7).substring(0, bytes).getBytes(US_ASCII);
        return Totp.ofUri("otpauth://totp/a b?digits=8&algorithm=" + algorithm + "&secret="
                + new Base32().encodeToString(secret));
    }

    @ParameterizedTest
    @CsvSource({
        "59, 94287082, 46119246, 90693936",
        "1111111109, 07081804, 68084774, 25091201",
        "1111111111, 14050471, 67062674, 99943326",
        "1234567890, 89005924, 91819424, 93441116",
        "2000000000, 69279037, 90698825, 38618901",
        "20000000000, 65353130, 77737706, 47863826",
    })
    void matchesTheVectorsOfRfc6238(long seconds, String sha1, String sha256, String sha512) {
        var now = Instant.ofEpochSecond(seconds);
        assertThat(rfc("SHA1", 20).stepOf(sha1, now)).hasValue(seconds / 30);
        assertThat(rfc("sha256", 32).stepOf(sha256, now)).hasValue(seconds / 30);
        assertThat(rfc("SHA512", 64).stepOf(sha512, now)).hasValue(seconds / 30);
    }

    @ParameterizedTest
    @CsvSource({"-60, false", "-30, true", "30, true", "60, false"})
    void toleratesOneStep(long offset, boolean accepted) {
        assertThat(rfc("SHA1", 20)
                        .stepOf("89005924", Instant.ofEpochSecond(1234567890 + offset))
                        .isPresent())
                .isEqualTo(accepted);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ", "v2-gezdgnbvgy3tqojqgezdgnbvgy3tqojq",
                "3132333435363738393031323334353637383930", "v2-0x3132333435363738393031323334353637383930"
            })
    void readsOldSecrets(String secret) {
        assertThat(Totp.ofOldSecret(secret, Map.of()).orElseThrow().code(1)).isEqualTo("287082");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "secret=",
                "secret=HIDDEN01",
                "secret=HIDDEN\u00A0AA",
                "secret=HIDDENAA&digits=1",
                "secret=HIDDENAA&period=0",
                "secret=HIDDENAA&algorithm=HIDDEN"
            })
    void refusesInvalidUrisWithoutQuotingThem(String query) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Totp.ofUri("otpauth://totp/a?" + query))
                .withMessageNotContaining("HIDDEN");
    }
}
