package org.quorate.cli.reference;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.quorate.cli.CommandCatalog;
import org.quorate.cli.client.CorosyncTool;
import org.quorate.cli.tree.Branch;
import org.quorate.cli.tree.BranchModel;
import org.quorate.cli.tree.Catalog;
import org.quorate.launcher.StartException;
import picocli.CommandLine;

/** Writes the index of operations, the man pages and the Bash completion of a distribution. */
public final class ReferenceGenerator {
    private ReferenceGenerator() {}

    /** Takes the distribution as its only argument. Its bundles must be on the class path. */
    public static void main(String[] arguments) throws IOException, StartException, ClassNotFoundException {
        var distribution = Path.of(arguments[0]);
        var index = new OperationIndex();
        for (var component : ComponentDescription.readAll(distribution.resolve("system"))) {
            index.add(component);
        }
        index.write(distribution);
        writeManuals(Catalog.read(distribution), distribution.resolve("share"));
    }

    private static void writeManuals(Catalog catalog, Path share) throws IOException, StartException {
        var pages = Files.createDirectories(share.resolve("man/man1"));
        var completions = Files.createDirectories(share.resolve("bash-completion/completions"));
        var quorate = CommandCatalog.model(catalog);
        writeCompletion(completions, quorate);
        writePages(pages, quorate);
        var scripts = Map.of(
                "vzdump",
                Branch.of(catalog, "guest").child("backup"),
                "qmrestore",
                Branch.of(catalog, "qm").child("restore"));
        for (var script : scripts.entrySet()) {
            var program = BranchModel.of(script.getValue()).setCommandName(script.getKey());
            writeCompletion(completions, program);
            writePage(pages, program);
        }
        for (var name : CommandCatalog.programs()) {
            var program = CommandCatalog.model(catalog, name);
            writeCompletion(completions, program);
            if (!CorosyncTool.NAMES.contains(name)) { // they share one hand-written page
                writePages(pages, program);
            }
        }
    }

    private static void writePages(Path directory, CommandLine command) throws IOException {
        writePage(directory, command);
        for (var nested : ManPage.listed(command).values()) {
            if (!CommandCatalog.programs().contains(nested.getCommandName())) {
                writePages(directory, nested);
            }
        }
    }

    private static void writePage(Path directory, CommandLine command) throws IOException {
        Files.writeString(directory.resolve(ManPage.name(command) + ".1"), ManPage.of(command));
    }

    /** Bash loads the file that has the name of the program. */
    private static void writeCompletion(Path directory, CommandLine program) throws IOException {
        var name = program.getCommandName();
        Files.writeString(directory.resolve(name), BashCompletion.of(program));
    }
}
