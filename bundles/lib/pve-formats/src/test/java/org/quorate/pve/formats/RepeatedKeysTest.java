package org.quorate.pve.formats;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class RepeatedKeysTest {
    private static final String TEXT =
            "smtp: a\r\n\tto x\r\n# note\r\n\tport 1\r\n\tto y z\r\n\r\nsmtp: b\r\n\tto w\r\n";

    private final SectionFile file = SectionFile.parse("f", SectionSyntax.STANDARD, Set.of("to"), TEXT.getBytes(UTF_8));

    @Test
    void eachLineIsOneValue() {
        var section = file.sections().getFirst();
        assertThat(file.problems()).isEmpty();
        assertThat(file.values(section, "to")).isEqualTo(Map.of(2, "x", 5, "y z"));
        assertThat(file.values(section, "port")).isEqualTo(Map.of(4, "1"));
        assertThat(file.values(section, "absent")).isEmpty();
    }

    @Test
    void anEditReplacesAllValuesAndKeepsTheOtherLines() throws FormatException {
        var rest = TEXT.replace("\tto y z\r\n", "");
        assertThat(file.withValues("smtp:a", "to", List.of("p", "q")).bytes())
                .asString(UTF_8)
                .isEqualTo(rest.replace("to x", "to p\r\n\tto q"));
        assertThat(file.withValues("smtp:a", "to", List.of()).bytes())
                .asString(UTF_8)
                .isEqualTo(rest.replace("\tto x\r\n", ""));
        assertThatThrownBy(() -> file.withValues("smtp:a", "to", List.of("p", "q\nsmtp: c")))
                .hasMessage("to must be one line");
        assertThatThrownBy(() -> file.withValues("smtp:a", "port", List.of("1", "2")))
                .hasMessage("port takes only one value");
    }
}
