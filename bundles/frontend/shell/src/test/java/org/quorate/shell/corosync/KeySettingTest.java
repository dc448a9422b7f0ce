package org.quorate.shell.corosync;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.config.cmap.CmapValue;
import org.quorate.spi.command.CommandFailedException;

class KeySettingTest {
    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource({
        "u8, 255, 255",
        "i8, -128, -128",
        "u64, 18446744073709551615, 18446744073709551615",
        "u16, 010, 10",
        "dbl, 1.5, 1.500000",
        "str, a, a"
    })
    void aValueHasItsType(String type, String text, String value) throws CommandFailedException {
        assertThat(setting("a.key", type, text).value()).isEqualTo(new CmapValue(type, value));
    }

    @ParameterizedTest
    @CsvSource({
        "u8, 300, 300 is not valid u8 integer",
        "i8, 128, 128 is not valid i8 integer",
        "u8, x, x is not valid u8 type value",
        "flt, x, x is not valid flt type value",
        "wrong, 1, Unknown type wrong"
    })
    void aWrongValueIsNamedAsByCorosync(String type, String text, String message) {
        assertThatThrownBy(() -> setting("a.key", type, text)).hasMessage(message);
    }

    @Test
    void bytesComeFromAFileOrTheInput() throws Exception {
        var input = new ByteArrayInputStream(new byte[] {'v', 'm', '\n', -1});
        assertThat(KeySetting.of(List.of("a.key", "bin", "-"), input).value().text())
                .isEqualTo("vm\\x0A\\xFF");
        assertThatThrownBy(() -> setting("a.key", "bin", folder.resolve("none").toString()))
                .hasMessageStartingWith("Can't open input file");
    }

    @Test
    void aFileSetsAndDeletesOrDoesNothing() throws Exception {
        assertThat(KeySetting.ofFile(file("# those of a script\nmy.a str x\n\n^my.b\n^^other. u8 1\n")))
                .containsExactly(
                        new KeySetting.Set("my.a", CmapValue.str("x")),
                        new KeySetting.Delete("my.b"),
                        new KeySetting.DeletePrefix("other."));
        assertThatThrownBy(() -> KeySetting.ofFile(file("my.a str x\nmy.b u8\n")))
                .hasMessage("Both type and value for key my.b are required");
    }

    private static KeySetting.Set setting(String... words) throws CommandFailedException {
        return KeySetting.of(List.of(words), InputStream.nullInputStream());
    }

    private Path file(String text) throws IOException {
        return Files.writeString(folder.resolve("keys"), text);
    }
}
