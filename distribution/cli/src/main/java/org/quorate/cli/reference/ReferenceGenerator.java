package org.quorate.cli.reference;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.quorate.cli.CommandCatalog;
import org.quorate.cli.api.PveshProgram;
import org.quorate.cli.api.PveumProgram;
import org.quorate.cli.client.CorosyncTool;
import org.quorate.cli.client.CorosyncToolHelp;
import org.quorate.cli.client.PvecmProgram;
import org.quorate.cli.options.CommandGroup;
import org.quorate.cli.options.Commands;
import org.quorate.cli.pve.PveProgram;
import org.quorate.launcher.StartException;
import picocli.AutoComplete;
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
        generate(distribution.resolve("share"));
    }

    /** Writes all files, replacing existing ones. */
    public static void generate(Path share) throws IOException, StartException {
        var pages = Files.createDirectories(share.resolve("man/man1"));
        var completions = Files.createDirectories(share.resolve("bash-completion/completions"));
        var groups = new ArrayList<>(List.of(PvecmProgram.group(), PveshProgram.group(), PveumProgram.group()));
        PveProgram.NAMES.forEach(name -> groups.add(PveProgram.group(name)));
        var programs = groups.stream().map(CommandGroup::name).toList();
        groups.add(CommandCatalog.group());
        for (var group : groups) {
            var program = group.model();
            writeCompletion(completions, program);
            writePage(pages, program);
            for (var command : program.getSubcommands().values()) {
                // Proxmox VE's programs have pages under their own names, and the corosync tools keep corosync's help.
                if (!programs.contains(command.getCommandName())
                        && !CorosyncTool.NAMES.contains(command.getCommandName())) {
                    writePages(pages, command);
                }
            }
        }
        for (var name : CorosyncTool.NAMES) {
            writeCompletion(completions, Commands.model(name, CorosyncToolHelp.completionSpec(name)));
        }
    }

    private static void writePages(Path directory, CommandLine command) throws IOException {
        writePage(directory, command);
        for (var nested : command.getSubcommands().values()) {
            writePages(directory, nested);
        }
    }

    private static void writePage(Path directory, CommandLine command) throws IOException {
        Files.writeString(directory.resolve(ManPage.name(command) + ".1"), ManPage.of(command));
    }

    /** Bash loads the file that has the name of the program. */
    private static void writeCompletion(Path directory, CommandLine program) throws IOException {
        var name = program.getCommandName();
        Files.writeString(directory.resolve(name), AutoComplete.bash(name, program));
    }
}
