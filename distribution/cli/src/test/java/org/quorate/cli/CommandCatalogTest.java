package org.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.cli.client.PvecmProgram;
import org.quorate.cli.options.Commands;
import org.quorate.launcher.StartException;

class CommandCatalogTest {
    @Test
    void theListOfCommandsIsThatOfTheFullModel() throws StartException {
        assertThat(CommandCatalog.group().help())
                .isEqualTo(Commands.help(CommandCatalog.group().model()));
        assertThat(PvecmProgram.group().help())
                .isEqualTo(Commands.help(PvecmProgram.group().model()));
    }
}
