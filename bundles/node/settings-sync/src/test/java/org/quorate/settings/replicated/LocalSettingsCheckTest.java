package org.quorate.settings.replicated;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.health.Finding;

class LocalSettingsCheckTest {
    @Test
    void aWarningAboutAPidEndsWhenItsPluginArrives() {
        var warnings = "\tunknown key\twrite a.b\ncom.example\tunknown PID\tinstall it";
        assertThat(LocalSettingsCheck.findings(warnings, _ -> false))
                .extracting(Finding::message)
                .containsExactly("unknown key", "unknown PID");
        assertThat(LocalSettingsCheck.findings(warnings, _ -> true))
                .extracting(Finding::remedy)
                .containsExactly("write a.b, then restart the node");
        assertThat(LocalSettingsCheck.findings("", _ -> false)).isEmpty();
    }
}
