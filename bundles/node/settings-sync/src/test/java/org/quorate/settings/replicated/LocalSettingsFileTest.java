package org.quorate.settings.replicated;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LocalSettingsFileTest {
    @TempDir
    Path directory;

    @Test
    void aChangeKeepsOtherKeysAndACopyOfTheComments() throws Exception {
        var before = "{ // why\n \"a\": { \"Size:Long\": 1, \"other\": \"x\" }, \"b\": { \"k\": true } }";
        var path = Files.writeString(directory.resolve("quorate.json"), before);
        var file = new LocalSettingsFile(path);
        assertThat(file.put("a", "size", 2).orElseThrow()).hasContent(before);
        assertThat(file.put("b", "k", null)).isEmpty();
        file.put("c", "pids", new String[] {"p", "q"});
        assertThat(Files.readString(path))
                .isEqualToIgnoringWhitespace(
                        "{\"a\":{\"other\":\"x\",\"size:Integer\":2},\"c\":{\"pids:String[]\":[\"p\",\"q\"]}}");
    }

    @ParameterizedTest
    @ValueSource(strings = {"{ \"a\": ", "[]", "{ \"a\": 1 }"})
    void anInvalidFileIsNotOverwritten(String text) throws Exception {
        var path = Files.writeString(directory.resolve("quorate.json"), text);
        assertThatThrownBy(() -> new LocalSettingsFile(path).put("a", "k", 1)).hasMessageContaining("correct the file");
        assertThat(path).hasContent(text);
    }

    @ParameterizedTest
    @ValueSource(strings = {"0", "1.5", "x", "", "1,,2", "4294967297"})
    void aValueOfTheWrongTypeOrRangeIsRefused(String text) throws Exception {
        var type = new SettingType("ports", "", "", Integer.class, 9, List.of(), Map.of(), "1", null, false);
        assertThat(type.parse("1, 2")).isEqualTo(new Integer[] {1, 2});
        assertThatThrownBy(() -> type.parse("3," + text)).hasMessageContaining("a whole number of at least 1");
    }
}
