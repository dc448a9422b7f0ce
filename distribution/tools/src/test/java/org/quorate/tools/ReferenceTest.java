package org.quorate.tools;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.quorate.cli.CommandCatalog;
import org.quorate.cli.tree.Catalog;
import org.quorate.launcher.StartException;
import org.quorate.operations.declaration.CommandSyntax;
import picocli.CommandLine;

/** Checks the model of the commands that run without a node. It is in this module so that the model includes the tools. */
class ReferenceTest {

    /** The declared commands that pvecm requires. The real catalog is written later in the build. */
    private static final Catalog CATALOG = Catalog.of(Stream.of(
                    "status", "nodes", "explain", "expected", "token", "addnode", "delnode", "updatecerts")
            .map(verb -> new Catalog.Entry(
                    new CommandSyntax(List.of("pvecm", verb), "Declared.", List.of(), List.of(), false), verb, ""))
            .toList());

    @BeforeAll
    static void locate() {
        System.setProperty("quorate.distribution", ".");
    }

    @Test
    void helpListsEveryCommand() throws StartException {
        assertThat(CommandCatalog.model(CATALOG).getSubcommands())
                .containsOnlyKeys(
                        "node",
                        "shell",
                        "export",
                        "import",
                        "backup",
                        "restore",
                        "migrate",
                        "report",
                        "doctor",
                        "timeline",
                        "wait-quorate",
                        "version",
                        "netcheck",
                        "pvecm",
                        "pvesh",
                        "pveum",
                        "qm",
                        "pct",
                        "pvenode",
                        "pvesm",
                        "pvesr",
                        "ha-manager",
                        "corosync-cfgtool",
                        "corosync-quorumtool",
                        "corosync-cmapctl",
                        "demo",
                        "bench",
                        "simulate",
                        "ha-sim",
                        "help");
    }

    @Test
    void everyCommandAndOptionIsDescribed() throws StartException {
        assertDescribed(CommandCatalog.model(CATALOG));
    }

    private static void assertDescribed(CommandLine command) {
        var spec = command.getCommandSpec();
        assertThat(spec.usageMessage().header()).as(spec.qualifiedName()).isNotEmpty();
        if (!spec.name().startsWith("corosync-")) {
            assertThat(spec.args())
                    .filteredOn(argument -> !argument.hidden())
                    .allSatisfy(argument -> assertThat(argument.description())
                            .as("%s %s", spec.qualifiedName(), argument)
                            .isNotEmpty());
        }
        command.getSubcommands().values().forEach(ReferenceTest::assertDescribed);
    }
}
