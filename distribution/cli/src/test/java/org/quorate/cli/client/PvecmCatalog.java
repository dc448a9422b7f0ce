package org.quorate.cli.client;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.cli.tree.Catalog;
import org.quorate.operations.declaration.CommandSyntax;
import org.quorate.operations.declaration.CommandSyntax.Argument;

/** Gives each test of a subclass a distribution whose catalog has the declared commands of {@code pvecm}. */
public abstract class PvecmCatalog {
    public static final Catalog CATALOG = Catalog.of(List.of(
            entry("status", List.of()),
            entry("nodes", List.of()),
            entry("explain", List.of(), value("without"), flag("without-device")),
            entry("expected", List.of(value("votes")), flag("yes")),
            entry("token", List.of(), value("minutes")),
            entry("addnode", List.of(value("name")), value("link1"), value("votes"), flag("force")),
            entry("delnode", List.of(value("name")), flag("yes")),
            entry("updatecerts", List.of(), flag("force"), flag("silent"))));

    private static final String PROPERTY = "quorate.distribution";

    private final String previous = System.getProperty(PROPERTY, "");

    @BeforeEach
    void install(@TempDir Path distribution) throws IOException {
        Files.createDirectory(distribution.resolve("lib"));
        CATALOG.write(distribution);
        System.setProperty(PROPERTY, distribution.toString());
    }

    @AfterEach
    void uninstall() {
        if (previous.isEmpty()) {
            System.clearProperty(PROPERTY);
        } else {
            System.setProperty(PROPERTY, previous);
        }
    }

    private static Catalog.Entry entry(String verb, List<Argument> operands, Argument... options) {
        return new Catalog.Entry(
                new CommandSyntax(List.of("pvecm", verb), "Do it.", operands, List.of(options), false), verb, "");
    }

    private static Argument value(String name) {
        return new Argument(List.of(name), name.toUpperCase(Locale.ROOT), "a value", true, false, List.of());
    }

    private static Argument flag(String name) {
        return new Argument(List.of(name), "", "a flag", false, false, List.of());
    }
}
