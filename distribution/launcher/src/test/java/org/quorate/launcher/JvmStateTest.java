package org.quorate.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import java.security.Provider;
import java.security.Security;
import org.junit.jupiter.api.Test;

class JvmStateTest {
    private static final class PluginProvider extends Provider {
        private static final long serialVersionUID = 1L;

        PluginProvider() {
            super("OfAPlugin", "1", "left behind by a bundle");
        }
    }

    @Test
    void providersAndPropertiesOfBundlesAreRemovedBeforeARestart() {
        var before = Security.getProviders();
        var state = new JvmState();
        Security.insertProviderAt(new PluginProvider(), 1);
        System.setProperty("of.a.plugin", "set");
        state.restore();
        assertThat(Security.getProviders()).containsExactly(before);
        assertThat(System.getProperty("of.a.plugin")).isNull();
    }
}
