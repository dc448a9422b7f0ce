package org.quorate.containment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class PluginCallsTest {
    private static final Duration LONG = Duration.ofMinutes(1);
    private static final Duration SHORT = Duration.ofMillis(5);
    private static final String NAME = PluginCallsTest.class.getName();

    @AfterEach
    void clear() {
        PluginFaults.clear(NAME);
    }

    @Test
    void resultsAndDeclaredExceptionsAreNotFaults() throws Exception {
        assertThat(PluginCalls.call(this, "Agent.run", LONG, () -> "on")).isEqualTo("on");
        assertThatThrownBy(() -> PluginCalls.call(this, "Agent.run", LONG, IOException.class, () -> {
                    throw new IOException("no route");
                }))
                .isInstanceOf(IOException.class);
        assertThat(PluginFaults.last(NAME)).isEmpty();
    }

    @Test
    void errorsAndNullAreRecordedWithThePluginsName() {
        assertThatThrownBy(() -> PluginCalls.run(this, "Agent.run", LONG, () -> {
                    throw new NoClassDefFoundError("a/B");
                }))
                .hasMessage("plugin " + NAME + ": Agent.run threw java.lang.NoClassDefFoundError: a/B");
        assertThatThrownBy(() -> PluginCalls.call(this, "Agent.run", LONG, () -> null))
                .isInstanceOf(PluginFaultException.class);
        var fault = PluginFaults.last(NAME).orElseThrow();
        assertThat(fault.description()).isEqualTo("Agent.run returned null");
        assertThat(fault.count()).isEqualTo(2);
    }

    @Test
    void anOverdueCallIsInterrupted() throws Exception {
        var interrupted = new CountDownLatch(1);
        assertThatThrownBy(() -> PluginCalls.run(this, "Agent.run", SHORT, () -> {
                    try {
                        new CountDownLatch(1).await();
                    } finally {
                        interrupted.countDown();
                    }
                }))
                .hasMessageContaining("did not return within 5 ms");
        interrupted.await();
    }

    @Test
    void callsThatIgnoreInterruptsAreLimited() {
        var plugin = new Object() {};
        var release = new Semaphore(0);
        try {
            for (int i = 0; i < PluginCalls.MAX_ABANDONED; i++) {
                assertThatThrownBy(() -> PluginCalls.run(plugin, "Agent.run", SHORT, release::acquireUninterruptibly))
                        .hasMessageContaining("did not return");
            }
            assertThatThrownBy(() -> PluginCalls.run(plugin, "Agent.run", LONG, () -> {}))
                    .hasMessageContaining("16 earlier calls are still blocked");
        } finally {
            release.release(PluginCalls.MAX_ABANDONED);
        }
    }
}
