package org.quorate.shell.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.InputStream;
import java.io.OutputStream;
import java.util.stream.IntStream;
import org.apache.felix.gogo.runtime.CommandProcessorImpl;
import org.junit.jupiter.api.Test;
import org.quorate.spi.command.CommandFailedException;

class HelpTest {
    @Test
    void aScopeListsOnlyItsVisibleCommands() throws CommandFailedException {
        var processor = new CommandProcessorImpl();
        processor.addCommand("gogo", new Object(), "grep");
        processor.addCommand("gogo", new Object(), "__files");
        processor.addCommand("gogo-more", new Object(), "other");
        try (var session = processor.createSession(
                InputStream.nullInputStream(), OutputStream.nullOutputStream(), OutputStream.nullOutputStream())) {
            assertThat(new SessionCommands().help(session, "gogo"))
                    .contains("gogo:grep", "Keeps the lines")
                    .hasLineCount(2);
            assertThat(new SessionCommands().help(session, "--all")).contains("gogo:grep", "gogo-more:other");
            assertThatThrownBy(() -> new SessionCommands().help(session, "grep:"))
                    .hasMessageStartingWith("command not found");
        }
    }

    @Test
    void theOverviewWrapsTheNamesOfAScope() {
        var commands = IntStream.range(0, 30)
                .mapToObj(i -> new HelpOverview.Entry("ha:verb" + i, ""))
                .toList();

        var text = new HelpOverview().render(commands).orElseThrow();

        assertThat(text).containsOnlyOnce("ha:").contains("verb0 verb1", "verb29");
        assertThat(text.lines()).allMatch(line -> line.length() <= 100);
    }
}
