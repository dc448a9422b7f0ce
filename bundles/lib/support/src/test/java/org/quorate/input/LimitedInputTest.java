package org.quorate.input;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LimitedInputTest {
    @Test
    void aFileMayHaveExactlyTheLimit(@TempDir Path directory) throws IOException {
        var file = Files.write(directory.resolve("file"), new byte[LimitedInput.MAX_BYTES]);
        assertThat(LimitedInput.bytes(file)).hasSize(LimitedInput.MAX_BYTES);
        Files.write(file, new byte[LimitedInput.MAX_BYTES + 1]);
        assertThatThrownBy(() -> LimitedInput.bytes(file)).hasMessage("larger than the limit of 1048576 bytes");
    }

    @Test
    void anEndlessDeviceIsRefused() {
        assertThatThrownBy(() -> LimitedInput.text(Path.of("/dev/zero")))
                .isInstanceOf(LimitedInput.TooLargeException.class);
    }

    @Test
    void textIsUtf8WithAnOptionalByteOrderMark(@TempDir Path directory) throws IOException {
        var file = Files.writeString(directory.resolve("file"), "\uFEFFä");
        assertThat(LimitedInput.text(file)).isEqualTo("ä");
        Files.write(file, new byte[] {(byte) 0xE4});
        assertThatThrownBy(() -> LimitedInput.text(file)).hasMessage("not valid UTF-8");
    }
}
