package org.quorate.cli.tree;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.launcher.StartException;
import org.quorate.operations.CommandLine;
import org.quorate.operations.declaration.CommandSyntax;
import org.quorate.operations.declaration.CommandSyntax.Argument;
import org.quorate.operations.declaration.Rule;
import org.quorate.plugins.repository.Repository;
import org.quorate.spi.operation.OperationException;

/** Checks the syntax of a command before it is sent, so that a mistake has exit code 2 and needs no node. The node checks the values. */
final class CheckedArguments {
    /** The names of operands that are files of this machine. The node has another working directory. */
    private static final Set<String> LOCAL_FILES = Set.of("file", "jar");

    private CheckedArguments() {}

    /** Returns the arguments for the node, as the first fitting variant of the command takes them. */
    static List<String> of(Branch command, List<String> arguments) throws StartException {
        var problem = "";
        for (var variant : command.variants()) {
            var syntax = variant.syntax();
            try {
                var values = new CommandLine(syntax, arguments).values();
                refuseUnknownOptions(variant, arguments);
                requireAll(syntax, values);
                if (syntax.words().equals(List.of("plugin", "install"))) {
                    return forInstallation(syntax, values);
                }
                var files = syntax.operands().stream()
                        .map(Argument::name)
                        .filter(LOCAL_FILES::contains)
                        .flatMap(name -> values.getOrDefault(name, List.of()).stream())
                        .toList();
                var paths = Stream.of("path", "source", "target")
                        .filter(_ -> syntax.words().getFirst().equals("file"))
                        .flatMap(name -> values.getOrDefault(name, List.of()).stream())
                        .toList();
                return (variant.operation().isEmpty() ? forGogo(syntax, values) : arguments)
                        .stream()
                                .map(argument -> files.contains(argument) ? absolute(argument) : argument)
                                .map(argument -> paths.contains(argument)
                                        ? argument.replaceFirst("^/etc/pve(/|$)", "/")
                                        : argument)
                                .toList();
            } catch (OperationException e) {
                problem = e.errors().entrySet().stream()
                        .map(error -> "--" + error.getKey() + " " + error.getValue())
                        .findFirst()
                        .orElse(e.getMessage());
            }
        }
        throw StartException.usage(command.name() + ": " + problem + "; see '" + command.name() + " --help'");
    }

    /** The operand is a file or a name, and two options are files too. */
    private static List<String> forInstallation(CommandSyntax syntax, Map<String, List<String>> values) {
        var resolved = new HashMap<>(values);
        var operand = values.getOrDefault("file", List.of("")).getFirst();
        boolean isName = Repository.isName(operand)
                && (values.containsKey("repository") || !Files.isRegularFile(Path.of(operand)));
        for (var key : isName ? List.of("repository", "cacert") : List.of("file")) {
            resolved.computeIfPresent(
                    key,
                    (_, paths) -> paths.stream().map(CheckedArguments::absolute).toList());
        }
        return forGogo(syntax, resolved);
    }

    /** The shell takes these for operands if a declared command has no options, as the releases did. */
    private static void refuseUnknownOptions(Catalog.Entry command, List<String> arguments) {
        if (!command.operation().isEmpty()
                && !command.syntax().open()
                && command.syntax().options().isEmpty()) {
            arguments.stream()
                    .takeWhile(argument -> !argument.equals("--"))
                    .filter(argument -> argument.matches("--[a-z]\\S*"))
                    .findFirst()
                    .ifPresent(option -> {
                        throw invalid("unknown option " + option);
                    });
        }
    }

    private static void requireAll(CommandSyntax syntax, Map<String, List<String>> values) {
        Stream.concat(syntax.operands().stream(), syntax.options().stream())
                .filter(argument -> argument.required() && !values.containsKey(argument.name()))
                .findFirst()
                .ifPresent(missing -> {
                    throw invalid(
                            (syntax.operands().contains(missing)
                                            ? missing.label()
                                            : missing.spellings().getFirst()) + " is missing");
                });
    }

    /** Gogo knows neither {@code --name=VALUE}, abbreviations nor flags with a value. */
    private static List<String> forGogo(CommandSyntax syntax, Map<String, List<String>> values) {
        var arguments = new ArrayList<String>();
        for (var option : syntax.options()) {
            var spelling = option.spellings().getFirst();
            var given = values.getOrDefault(option.name(), List.of());
            if (given.isEmpty()) {
                continue;
            }
            if (Set.copyOf(given).size() > 1) {
                throw invalid(spelling + " is given twice");
            }
            if (!option.isFlag()) {
                arguments.addAll(List.of(spelling, given.getFirst()));
            } else if (Rule.bool(given.getFirst()).orElseThrow(() -> invalid(spelling + " must be 0 or 1"))) {
                arguments.add(spelling);
            }
        }
        syntax.operands().stream()
                .map(Argument::name)
                .distinct()
                .forEach(name -> arguments.addAll(values.getOrDefault(name, List.of())));
        return arguments;
    }

    private static String absolute(String file) {
        return file.equals("-") || file.contains(":/")
                ? file
                : Path.of(file).toAbsolutePath().toString();
    }

    private static OperationException invalid(String problem) {
        return new OperationException(OperationException.Kind.INVALID, problem);
    }
}
