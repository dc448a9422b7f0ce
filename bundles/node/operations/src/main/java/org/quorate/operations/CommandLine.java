package org.quorate.operations;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.quorate.access.SecretMask;
import org.quorate.operations.declaration.CommandSyntax;
import org.quorate.operations.declaration.CommandSyntax.Argument;
import org.quorate.operations.declaration.Rule;
import org.quorate.spi.operation.OperationException;

/**
 * Parses the arguments of a command. An option is {@code --name VALUE}, {@code --name=VALUE} or {@code -name VALUE}, and may be shortened to
 * a unique prefix unless the command has open parameters. A flag needs no value. Only operands follow {@code --}.
 */
public final class CommandLine {
    private static final Pattern OPTION = Pattern.compile("(?s)(--?([A-Za-z][\\w.-]*))(?:=(.*))?");

    /** The programs in which an empty value sets a flag, as it does in their configuration files. */
    private static final Set<String> EMPTY_IS_TRUE = Set.of("qm", "pct", "pvenode", "pvesm", "pvesr", "ha-manager");

    /** One value, with the text that preceded it on the line. */
    private record Item(String name, String prefix, Optional<String> value) {}

    private final CommandSyntax syntax;
    private final Deque<String> rest;
    private final Deque<Argument> operands;
    private final List<Item> items = new ArrayList<>();

    /**
     * Parses the arguments that follow the words of the command.
     *
     * @throws OperationException for an unknown option, a missing value or a surplus argument
     */
    public CommandLine(CommandSyntax syntax, List<String> arguments) {
        this.syntax = syntax;
        rest = new ArrayDeque<>(arguments);
        operands = new ArrayDeque<>(syntax.operands());
        boolean onlyOperands = false;
        while (!rest.isEmpty()) {
            var argument = rest.remove();
            var option = OPTION.matcher(argument);
            if (!onlyOperands && argument.equals("--") && !isLastOperand()) {
                onlyOperands = true;
            } else if (!onlyOperands
                    && option.matches()
                    && (syntax.open() || !syntax.options().isEmpty() || operands.isEmpty())) {
                option(option.group(1), option.group(2), option.group(3));
            } else {
                operand(argument);
            }
        }
    }

    /** In {@code tree put FILE --}, the dashes are the text. */
    private boolean isLastOperand() {
        return rest.isEmpty()
                && !operands.isEmpty()
                && !syntax.open()
                && syntax.options().isEmpty();
    }

    private void option(String typed, String spelling, @Nullable String attached) {
        var known = find(spelling);
        if (known.isEmpty() && !syntax.open()) {
            throw invalid("unknown option " + typed);
        }
        var name = known.map(Argument::name).orElse(spelling);
        boolean flag = known.filter(Argument::isFlag).isPresent();
        if (known.filter(Argument::isPrompted).isPresent() && isGivenSecret(attached)) {
            throw invalid("other users can see arguments; give --" + name
                    + " without a value, and type it or pipe it to standard input");
        }
        if (attached != null) {
            if (flag && !isBoolean(attached)) {
                throw OperationException.invalid(name, "must be 0 or 1");
            }
            items.add(new Item(name, typed + "=", value(attached, flag)));
        } else if (flag && !flagHasValue()) {
            items.add(new Item(name, typed, Optional.empty()));
        } else if (rest.isEmpty()) {
            throw invalid(typed + " needs a value");
        } else {
            items.add(new Item(name, typed + " ", value(rest.remove(), flag)));
        }
    }

    private boolean isGivenSecret(@Nullable String attached) {
        var next = operands.isEmpty() || flagHasValue() ? rest.peek() : null;
        return attached != null
                ? !attached.equals("1")
                : next != null && !next.matches("1|--") && !OPTION.matcher(next).matches();
    }

    /** In {@code --yes 1}, the 1 is an operand if a required one would otherwise be missing. */
    private boolean flagHasValue() {
        return !rest.isEmpty()
                && isBoolean(rest.element())
                && remainingOperands()
                        > operands.stream().filter(Argument::required).count();
    }

    /** Counts the remaining arguments that are neither an option nor its required value. */
    private int remainingOperands() {
        int count = 0;
        for (var arguments = rest.iterator(); arguments.hasNext(); ) {
            var option = OPTION.matcher(arguments.next());
            if (!option.matches()) {
                count++;
            } else if (option.group(3) == null
                    && find(option.group(2)).filter(Argument::isFlag).isEmpty()
                    && arguments.hasNext()) {
                arguments.next();
            }
        }
        return count;
    }

    private boolean isBoolean(String text) {
        return text.isEmpty()
                ? EMPTY_IS_TRUE.contains(syntax.words().getFirst())
                : Rule.bool(text).isPresent();
    }

    private static Optional<String> value(String text, boolean flag) {
        return flag && text.isEmpty() ? Optional.empty() : Optional.of(text);
    }

    private Optional<Argument> find(String spelling) {
        var longer = syntax.options().stream()
                .filter(option ->
                        !syntax.open() && spelling.length() > 1 && option.name().startsWith(spelling))
                .toList();
        return syntax.options().stream()
                .filter(option -> option.names().contains(spelling))
                .findFirst()
                .or(() -> longer.size() == 1 ? Optional.of(longer.getFirst()) : Optional.empty());
    }

    private void operand(String text) {
        if (operands.isEmpty()) {
            throw invalid("unexpected argument '" + text + "'");
        }
        var operand = operands.element().repeated() ? operands.element() : operands.remove();
        if (!operand.name().equals(CommandSyntax.PAIRS)) {
            items.add(new Item(operand.name(), "", Optional.of(text)));
        } else if (text.indexOf('=') > 0) {
            var pair = text.split("=", 2);
            items.add(new Item(pair[0], pair[0] + "=", Optional.of(pair[1])));
        } else {
            throw invalid("found '" + text + "', expected KEY=VALUE");
        }
    }

    private static OperationException invalid(String problem) {
        return new OperationException(OperationException.Kind.INVALID, problem);
    }

    /** Returns the values by parameter name. A flag without a value is 1. */
    public Map<String, List<String>> values() {
        var values = new TreeMap<String, List<String>>();
        items.forEach(item ->
                values.computeIfAbsent(item.name, _ -> new ArrayList<>()).add(item.value.orElse("1")));
        return values;
    }

    /** Returns whether each of the parameters is an option that takes a value, and was given once. */
    boolean hasOptionValues(Set<String> names) {
        return names.stream()
                .allMatch(name -> find(name).filter(option -> !option.isFlag()).isPresent()
                        && values().getOrDefault(name, List.of()).size() == 1);
    }

    /** Returns the arguments as they were typed, each after a space, with only the recorded values. */
    String text(BiPredicate<String, String> recorded, boolean succeeded) {
        return items.stream()
                .map(item -> " " + item.prefix
                        + item.value
                                .map(value -> recorded.test(item.name, value)
                                        ? SecretMask.text(value)
                                        : item.prefix.isEmpty() ? "..." : SecretMask.MASK)
                                // If an operand was forgotten, password=VALUE may have taken its place.
                                .map(value -> succeeded || !item.prefix.isEmpty()
                                        ? value
                                        : value.replaceFirst("(?s)=.+", "=" + SecretMask.MASK))
                                .orElse(""))
                .collect(Collectors.joining());
    }
}
