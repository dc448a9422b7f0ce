package org.quorate.operations;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.containment.PluginOrigin;
import org.quorate.input.Excerpt;
import org.quorate.operations.declaration.CommandBinding;
import org.quorate.operations.declaration.CommandSyntax;
import org.quorate.spi.command.CommandFailedException;
import org.quorate.spi.command.CommandResult;
import org.quorate.spi.command.Table;
import org.quorate.spi.operation.OperationContext;
import org.quorate.spi.operation.OperationException;
import org.quorate.spi.operation.Subpaths;
import org.quorate.spi.operation.UsageExitCode;

/** Parses, validates, calls and audits commands. Their users have every privilege. Thread safe. */
@Component(service = CommandDispatcher.class)
public final class CommandDispatcher {
    private static final int MAX_PROBLEM_CHARS = 1000;

    private record Target(Provider provider, CommandBinding command) {
        List<String> subcommand() {
            return command.syntax().subcommand();
        }

        List<String> withoutSubcommand(List<String> arguments) {
            var rest = new ArrayList<>(arguments);
            int start = Collections.indexOfSubList(arguments, subcommand());
            rest.subList(start, start + subcommand().size()).clear();
            return rest;
        }

        boolean takesSecrets() {
            var declaration = command.binding().declaration();
            return declaration.open()
                    || declaration.parameters().keySet().stream()
                            .anyMatch(name -> !command.binding().isRecorded(name, "", true));
        }

        /** Returns whether nothing may follow the verb. */
        boolean isBare() {
            var syntax = command.syntax();
            return subcommand().isEmpty()
                    && syntax.operands().isEmpty()
                    && syntax.options().isEmpty()
                    && !syntax.open();
        }
    }

    private final Providers providers;
    private final AuditTrail audit;

    /** Creates the dispatcher. */
    @Activate
    public CommandDispatcher(@Reference Providers providers, @Reference AuditTrail audit) {
        this.providers = providers;
        this.audit = audit;
    }

    /** Returns the names in the shell, such as {@code user:token}, with the bundle of each. */
    public Map<String, PluginOrigin> names() {
        var names = new HashMap<String, PluginOrigin>();
        for (var provider : providers.all()) {
            provider.commandNames().forEach(name -> names.putIfAbsent(name, provider.origin()));
        }
        return names;
    }

    /** Returns the commands with this name in the shell. */
    public List<CommandSyntax> syntax(String name) {
        return targets(name).stream().map(target -> target.command.syntax()).toList();
    }

    private List<Target> targets(String name) {
        return providers.all().stream()
                .filter(provider -> provider.commandNames().contains(name))
                .flatMap(provider -> provider.declarations().commands().stream()
                        .filter(command -> command.syntax().shellName().equals(name))
                        .map(command -> new Target(provider, command)))
                .toList();
    }

    /** Returns whether a command with this name has a secret parameter, or undeclared ones. */
    public boolean takesSecrets(String name) {
        return targets(name).stream().anyMatch(Target::takesSecrets);
    }

    /** Returns whether the arguments contain a secret. If they cannot be parsed, any of them could be one. */
    public boolean hasSecret(String name, List<String> arguments) {
        try {
            var target = select(name, arguments);
            var syntax = target.command.syntax();
            return new CommandLine(syntax, target.withoutSubcommand(arguments))
                    .values().entrySet().stream()
                            .filter(given -> syntax.options().stream()
                                    .noneMatch(option ->
                                            option.isFlag() && option.name().equals(given.getKey())))
                            .anyMatch(given -> given.getValue().stream()
                                    .anyMatch(value ->
                                            !target.command.binding().isRecorded(given.getKey(), value, true)));
        } catch (CommandFailedException | OperationException _) {
            return takesSecrets(name);
        }
    }

    /** Runs a command, and returns its result. */
    public @Nullable Object run(OperationContext context, String name, List<String> arguments)
            throws CommandFailedException, InterruptedException {
        return run(context, name, arguments, OptionalInt.empty());
    }

    /** Runs a command for a program whose exit code for invalid arguments may differ from that of the shell. */
    public @Nullable Object run(OperationContext context, String name, List<String> arguments, OptionalInt usageCode)
            throws CommandFailedException, InterruptedException {
        var target = select(name, arguments);
        var syntax = target.command.syntax();
        var binding = target.command.binding();
        var rest = target.withoutSubcommand(arguments);
        if (rest.equals(List.of("--help"))) {
            return syntax.description() + "\n" + syntax.usage(name);
        }
        CommandLine line = null;
        var usage = "\nusage: " + name.replace(':', ' ') + syntax.synopsis();
        var outcome = "failed";
        try {
            line = new CommandLine(syntax, rest);
            var values = target.command.withPrompted(binding.relaxed(line.values()), context);
            binding.validate(values);
            usage = "";
            var result = target.provider.call(binding, context, values, () -> new Subpaths(List.of()));
            if (!(result instanceof CommandResult own && own.exitCode() == CommandResult.FAILED)) {
                outcome = "done";
            }
            return result;
        } catch (OperationException e) {
            boolean optionValues = line != null
                    && !usage.isEmpty()
                    && line.hasOptionValues(e.errors().keySet());
            int exitCode = e.kind() == OperationException.Kind.INVALID
                    ? usageCode.orElse(usageExitCode(target, optionValues))
                    : CommandResult.FAILED;
            throw e.getCause() instanceof CommandFailedException own
                    ? own
                    : new CommandFailedException(describe(syntax, e) + usage, exitCode);
        } catch (InterruptedException e) {
            outcome = "interrupted";
            throw e;
        } finally {
            if (!binding.isReadOnly()) {
                boolean done = outcome.equals("done");
                audit.completed(
                        "shell",
                        context.caller().getName(),
                        String.join(" ", syntax.words()).replaceFirst(" ", ":")
                                + (line == null
                                        ? " ..."
                                        : line.text((key, value) -> binding.isRecorded(key, value, done), done)),
                        !done && Thread.currentThread().isInterrupted() ? "interrupted" : outcome);
            }
        }
    }

    private Target select(String name, List<String> arguments) throws CommandFailedException {
        var targets = targets(name);
        if (targets.isEmpty()) {
            throw new CommandFailedException(
                    OperationIndex.INSTALLED.absence(name).orElse("command not found: " + name));
        }
        boolean needsSubcommand = targets.size() > 1 && !arguments.isEmpty() && !arguments.equals(List.of("--help"));
        return targets.stream()
                .filter(target -> !(needsSubcommand && target.isBare()))
                .filter(target -> Collections.indexOfSubList(arguments, target.subcommand()) == 0)
                .max(Comparator.comparingInt(target -> target.subcommand().size()))
                .or(() -> afterOption(targets, arguments))
                .orElseThrow(() -> new CommandFailedException(
                        name.replace(':', ' ') + ": expected one of these commands: "
                                + targets.stream()
                                        .map(target -> String.join(" ", target.subcommand()))
                                        .filter(words -> !words.isEmpty())
                                        .sorted()
                                        .collect(Collectors.joining(", ")),
                        usageExitCode(targets.getFirst(), false)));
    }

    private static int usageExitCode(Target target, boolean optionValues) {
        var noun = target.command.syntax().words().getFirst();
        return Optional.ofNullable(
                        target.command.binding().method().getDeclaringClass().getAnnotation(UsageExitCode.class))
                .filter(usage -> usage.noun().isEmpty() || usage.noun().equals(noun))
                .filter(usage -> usage.optionValues() || !optionValues)
                .map(UsageExitCode::value)
                .orElse(CommandResult.FAILED);
    }

    /** Finds a subcommand that follows an option, as in {@code pvecm:config --force confirm}, unless that is ambiguous. */
    private static Optional<Target> afterOption(List<Target> targets, List<String> arguments) {
        var named = targets.stream()
                .filter(target -> Collections.indexOfSubList(arguments, target.subcommand()) > 0)
                .toList();
        return named.size() == 1 && arguments.getFirst().startsWith("-")
                ? Optional.of(named.getFirst())
                : Optional.empty();
    }

    /** Returns one line for each problem. */
    private static String describe(CommandSyntax syntax, OperationException refusal) {
        var problems = refusal.errors().isEmpty()
                ? String.valueOf(refusal.getMessage()).lines()
                : refusal.errors().entrySet().stream().map(error -> error.getKey() + ": " + error.getValue());
        return problems.map(problem -> String.join(" ", syntax.words()) + ": "
                        + Table.printable(Excerpt.of(problem, MAX_PROBLEM_CHARS)))
                .collect(Collectors.joining("\n"));
    }
}
