package org.quorate.shell.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InterruptedIOException;
import org.jline.utils.NonBlocking;
import org.junit.jupiter.api.Test;

class CommandInputTest {
    @Test
    void anInterruptedCommandLeavesTheInputToThePrompt() throws IOException {
        var terminal = NonBlocking.nonBlockingPumpInputStream();
        terminal.getOutputStream().write(new byte[] {'a', 'b'});
        var input = new CommandInput(terminal, () -> false);
        assertThat(input.read()).isEqualTo('a');

        Thread.currentThread().interrupt();
        try {
            assertThatThrownBy(input::read).isInstanceOf(InterruptedIOException.class);
            assertThatThrownBy(() -> input.read(new byte[8])).isInstanceOf(InterruptedIOException.class);
        } finally {
            Thread.interrupted();
        }
        assertThat(terminal.read()).isEqualTo('b');
    }
}
