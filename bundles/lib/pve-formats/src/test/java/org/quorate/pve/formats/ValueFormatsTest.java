package org.quorate.pve.formats;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ValueFormatsTest {
    private static final PropertyString DISK = new PropertyString("volume", Set.of("size"), Set.of("backup", "cache"));

    @Test
    void aPropertyStringIsWrittenInCanonicalOrder() throws FormatException {
        assertThat(DISK.format(DISK.parse("cache=none,,size=8G,local:1,backup=0")))
                .isEqualTo("local:1,size=8G,backup=0,cache=none");
        assertThatThrownBy(() -> DISK.format(Map.of("size", "1,backup=0"))).hasMessageContaining("comma");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "a,b,size=1|duplicate key volume",
                "size=|size needs a value",
                "a|size is required",
                "x=1|unknown key"
            })
    void invalidPropertyStringsAreRejected(String text, String message) {
        assertThatThrownBy(() -> DISK.parse(text)).hasMessageStartingWith(message);
    }

    @Test
    void encodedTextFitsOneLine() {
        assertThat(TextEncoding.encode("a: 5%\n\u00e9")).isEqualTo("a%3A 5%25%0A%C3%A9");
        assertThat(TextEncoding.decode("a%3a 5%25%0A%C3%A9")).isEqualTo("a: 5%\n\u00e9");
        assertThat(TextEncoding.decode("\u00e9 5% %zz %4")).isEqualTo("\u00e9 5% %zz %4");
    }
}
