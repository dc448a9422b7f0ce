package org.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.cli.client.PvecmCatalog;
import org.quorate.cli.client.PvecmProgram;
import org.quorate.cli.options.Commands;
import org.quorate.cli.tree.Catalog;
import org.quorate.launcher.StartException;
import org.quorate.operations.declaration.CommandSyntax;

class CommandCatalogTest {
    @Test
    void theListOfCommandsIsThatOfTheFullModel() throws StartException {
        assertThat(PvecmProgram.group(PvecmCatalog.CATALOG).help())
                .isEqualTo(
                        Commands.help(PvecmProgram.group(PvecmCatalog.CATALOG).model()));
    }

    @Test
    void helpGroupsTheNounsAndOmitsAliases() {
        var catalog = Catalog.of(List.of(entry("file", ""), entry("folder", "file list"), entry("gadget", "")));

        assertThat(CommandCatalog.help(catalog, List.of("acme on", "acme off")))
                .containsPattern("acme +on, off")
                .containsPattern("Files +file, export, import")
                .containsPattern("Other +gadget")
                .contains("pvecm", "ha-manager")
                .doesNotContain("folder");
    }

    private static Catalog.Entry entry(String noun, String aliasOf) {
        return new Catalog.Entry(
                new CommandSyntax(List.of(noun, "list"), "List.", List.of(), List.of(), false), "list", aliasOf);
    }
}
