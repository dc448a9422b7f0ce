package org.quorate.rest.terminal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.Duration.ZERO;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class ByteWindowTest {
    private static final Duration FOREVER = Duration.ofDays(1);

    private final ByteWindow window = new ByteWindow(4);

    private long write(long offset, String text) throws Exception {
        return window.write(offset, text.getBytes(UTF_8), ZERO);
    }

    private String read(long offset) throws Exception {
        return new String(window.read(offset, ZERO).bytes(), UTF_8);
    }

    @Test
    void repeatedCallsNeitherLoseNorDoubleBytes() throws Exception {
        assertThat(write(0, "ab")).isEqualTo(2);
        assertThat(write(0, "ab")).isEqualTo(2);
        assertThat(write(0, "abc")).isEqualTo(3);
        assertThat(read(0)).isEqualTo("abc");
        assertThat(read(0)).isEqualTo("abc");
        assertThat(read(2)).isEqualTo("c");
    }

    @Test
    void onlyAnAcknowledgmentMakesRoom() throws Exception {
        assertThat(write(0, "abcdef")).isEqualTo(4);
        assertThat(read(0)).isEqualTo("abcd");
        assertThat(write(4, "ef")).isEqualTo(4);
        assertThat(read(3)).isEqualTo("d");
        assertThat(write(4, "ef")).isEqualTo(6);
        assertThat(read(4)).isEqualTo("ef");
    }

    @Test
    void offsetsOutsideTheWindowAreRefused() throws Exception {
        write(0, "abc");
        read(1);
        assertThatThrownBy(() -> write(4, "e")).hasMessageContaining("at most 3");
        assertThatThrownBy(() -> read(0)).hasMessageContaining("from 1 to 3");
        assertThatThrownBy(() -> read(4)).hasMessageContaining("from 1 to 3");
        assertThat(read(1)).isEqualTo("bc");
    }

    @Test
    void aReaderDoesNotWaitAfterAWakeOrTheEnd() throws Exception {
        window.wake();
        assertThat(window.read(0, FOREVER).last()).isFalse();
        write(0, "a");
        window.finish();
        assertThat(write(1, "b")).isEqualTo(1);
        assertThat(read(0)).isEqualTo("a");
        assertThat(window.read(1, FOREVER).last()).isTrue();
    }
}
