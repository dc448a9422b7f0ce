package org.quorate.pve.formats;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class FirewallFileTest {
    @Test
    void onlyTheOptionsSectionEnablesAFirewall() {
        assertThat(isEnabled("[OPTIONS]\n\nenable: 1\n[RULES]\nIN DROP\n")).isTrue();
        assertThat(isEnabled("[OPTIONS]\nenable: 0\n# enable: 1\n[ALIASES]\nenable: 1\n"))
                .isFalse();
    }

    @Test
    void aByteOrderMarkDoesNotHideTheOptions() {
        assertThat(isEnabled("\uFEFF[OPTIONS]\r\nenable: 1\r\n")).isTrue();
    }

    private static boolean isEnabled(String text) {
        return FirewallFile.isEnabled(text.getBytes(UTF_8));
    }
}
