package org.quorate.support;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HexFormat;
import java.util.Random;
import org.junit.jupiter.api.Test;

class FileNamesTest {
    @Test
    void anyBytesSurviveTheRoundTrip() {
        var random = new Random(1);
        for (int i = 0; i < 20_000; i++) {
            byte[] bytes = new byte[1 + random.nextInt(8)];
            random.nextBytes(bytes);
            assertThat(FileNames.encode(FileNames.decode(bytes))).isEqualTo(bytes);
        }
    }

    /** An encoded surrogate, the replacement character, a pair whose low half looks like an escape, and a truncated sequence. */
    @Test
    void onlyInvalidBytesAreEscaped() {
        byte[] bytes = HexFormat.of().parseHex("edb3a9" + "efbfbd" + "f09f92a9" + "e697");
        String name = "\uDCED\uDCB3\uDCA9" + "\uFFFD" + Character.toString(0x1F4A9) + "\uDCE6\uDC97";
        assertThat(FileNames.decode(bytes)).isEqualTo(name);
        assertThat(FileNames.encode(name)).isEqualTo(bytes);
    }
}
