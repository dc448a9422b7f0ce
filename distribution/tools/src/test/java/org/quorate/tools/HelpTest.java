package org.quorate.tools;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.cli.Help;

class HelpTest {
    @Test
    void eachCommandHasItsPart() {
        assertThat(Help.of("demo").lines()).hasSize(6).element(4).isEqualTo("  demo   --stop [--dir DIR]");
        assertThat(Help.of("simulate"))
                .contains("--fault CLASS")
                .contains("exit code 3")
                .doesNotContain("this text");
        assertThat(Help.has("sim")).isFalse();
    }

    @Test
    void eachOptionOfAProgramIsThere() {
        KnownOptions.all().forEach((program, options) -> {
            options.removeIf(option -> option.matches("--link[1-6]")); // between those that are named
            options.removeIf(
                    option -> program.startsWith("corosync-") && option.matches("--(?!force).*")); // have a letter
            assertThat(Help.options(Help.of(program))).as(program).containsAll(options);
        });
    }
}
