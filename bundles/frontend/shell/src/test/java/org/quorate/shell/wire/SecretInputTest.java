package org.quorate.shell.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class SecretInputTest {
    @Test
    void pluginSettingsPromptOnlyForASecret() {
        assertThat(List.of("plugin:settings set a --secret pin", "plugin:settings set a port=1 --secret=pin --force"))
                .allMatch(SecretInput::isReadBy)
                .map(SecretInput::prompt)
                .containsOnly("Value: ");
        assertThat(List.of("plugin:settings set a port=1 --reset secret", "plugin:settings show secret"))
                .noneMatch(SecretInput::isReadBy);
    }

    @Test
    void everySpellingOfACommandPrompts() {
        assertThat(List.of("user:passwd a@pve", "user passwd a@pve", "quorate user add a@pve --password"))
                .allMatch(SecretInput::isReadBy)
                .map(SecretInput::prompt)
                .containsOnly("New password: ");
        assertThat(List.of("settings set pid key", "quorate plugin settings set a --secret pin"))
                .allMatch(SecretInput::isReadBy)
                .map(SecretInput::prompt)
                .containsOnly("Value: ");
    }
}
