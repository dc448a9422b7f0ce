package org.quorate.cli.tree;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.quorate.cli.client.CommandClient;
import org.quorate.cli.client.NodeLocation;
import org.quorate.cli.client.RepeatedCommand;
import org.quorate.cli.options.Commands;
import org.quorate.cli.options.HomeOption;
import org.quorate.cli.pve.FileArguments;
import org.quorate.cli.pve.GuestTerminal;
import org.quorate.cli.pve.PveProgram;
import org.quorate.launcher.StartException;
import org.quorate.pve.formats.Spelling;

/** Runs {@code quorate NOUN VERB ARGUMENTS}, or a program such as {@code qm VERB ARGUMENTS}, as the shell command {@code NOUN:VERB}. */
public final class NounProgram {
    /** The noun that is also a command. */
    static final String STATUS = "status";

    private static final String WORD = "[A-Za-z][\\w.-]*";

    private final String noun;
    private final ProgramOptions options;
    private final Branch branch;
    private final List<String> arguments;

    /** Finds the command; the line is what follows the noun. */
    public NounProgram(Catalog catalog, String noun, List<String> line) throws StartException {
        this.noun = noun;
        var root = Branch.of(catalog, noun);
        options = ProgramOptions.parse(root.name(), line);
        branch = root.descend(options.rest());
        arguments =
                options.rest().subList(branch.words().size() - 1, options.rest().size());
    }

    /** Runs the command or prints help, and returns the exit code; empty if neither the catalog nor the node knows the noun. */
    public OptionalInt run() throws StartException {
        if (branch.entries().isEmpty()) {
            return runPlugin();
        }
        if (!branch.variants().isEmpty()) {
            return OptionalInt.of(options.help() ? help(0) : runCommand());
        }
        return OptionalInt.of(arguments.isEmpty() ? runGroup() : runUnknownVerb());
    }

    private int runCommand() throws StartException {
        var words = branch.words();
        if (GuestTerminal.connects(words)) {
            if (options.json()) {
                throw StartException.usage(branch.name() + ": --json does not apply to this command");
            }
            return GuestTerminal.of(words, options.resolveHome(branch.name())).run(arguments);
        }
        var sent = new ArrayList<>(words.subList(2, words.size()));
        // Proxmox VE's programs differ in their exit code for invalid arguments, which the node knows.
        var resolved = FileArguments.resolve(words, arguments, Path.of("").toAbsolutePath());
        sent.addAll(branch.isInProgram() ? resolved : CheckedArguments.of(branch, resolved));
        var local = words.equals(OfflineReaddress.COMMAND)
                ? OfflineReaddress.runIfStopped(branch, arguments, options)
                : OptionalInt.empty();
        return local.isPresent() ? local.getAsInt() : call(noun + ":" + words.get(1), sent);
    }

    private int runGroup() throws StartException {
        if (options.help() || (branch.isInProgram() && options.rest().isEmpty())) {
            return help(0);
        }
        return branch.words().equals(List.of(STATUS))
                ? call("pvecm:status", List.of())
                : help(StartException.CONFIGURATION);
    }

    private int runUnknownVerb() throws StartException {
        var verb = arguments.getFirst();
        var valid = "; the commands are " + String.join(", ", branch.verbs());
        if (PveProgram.isUnsupported(branch.name(), verb)) {
            throw StartException.environment(
                    branch.name() + " " + verb + ": Quorate does not support this command" + valid);
        }
        return (branch.isInProgram() || branch.words().size() > 1 ? OptionalInt.empty() : runPlugin())
                .orElseThrow(() -> StartException.usage(
                        branch.name() + ": unknown " + (verb.startsWith("-") ? "option " : "command ") + verb + valid
                                + Spelling.hint(verb, branch.verbs())));
    }

    /** Only a running node knows the commands of its plugins. */
    private OptionalInt runPlugin() throws StartException {
        var command = noun + ":" + (arguments.isEmpty() ? "" : arguments.getFirst());
        var help = askForHelp(command);
        if (help.isEmpty()) {
            var others = branch.entries().isEmpty() && !arguments.isEmpty() ? askForHelp(noun + ":") : Optional.empty();
            if (others.isPresent()) {
                throw StartException.usage(branch.name() + ": unknown command " + arguments.getFirst() + "; see '"
                        + branch.name() + " --help'");
            }
            return OptionalInt.empty();
        }
        if (options.help() || arguments.isEmpty()) {
            System.out.print(help.get()
                    .replace(" " + noun + ":", " " + branch.name() + " ")
                    .replace("\n" + noun + ":", "\n" + noun + " "));
            return OptionalInt.of(options.help() ? 0 : StartException.CONFIGURATION);
        }
        return OptionalInt.of(call(command, arguments.subList(1, arguments.size())));
    }

    private Optional<String> askForHelp(String subject) throws StartException {
        var home = options.home().or(HomeOption::fromEnvironment).filter(NodeLocation::isRunning);
        if (home.isEmpty() || !subject.matches(WORD + ":(" + WORD + ")?")) {
            return Optional.empty();
        }
        return Optional.of(CommandClient.ask(home.get(), "shell:help '" + subject + "'"))
                .filter(answer -> answer.exitCode() == 0)
                .map(CommandClient.Answer::output);
    }

    private int call(String command, List<String> sent) throws StartException {
        var home = options.resolveHome(branch.name());
        return RepeatedCommand.appliesTo(command)
                ? RepeatedCommand.call(home, command, sent, options.json())
                : CommandClient.call(home, command, sent, options.json());
    }

    private int help(int exitCode) {
        System.out.print(Commands.help(BranchModel.of(branch).setCommandName(branch.name())));
        return exitCode;
    }
}
