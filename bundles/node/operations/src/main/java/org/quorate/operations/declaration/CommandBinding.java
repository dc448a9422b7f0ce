package org.quorate.operations.declaration;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.input.LimitedInput;
import org.quorate.operations.declaration.CommandSyntax.Argument;
import org.quorate.spi.operation.OperationContext;
import org.quorate.spi.operation.OperationException;

/** One spelling of a {@link Command} of an operation. */
public record CommandBinding(CommandSyntax syntax, Binding binding, String prompted) {
    private static final Pattern KEY = Pattern.compile("(\\S+?)(?: (\\S+))?: (.+)");

    /** Returns a binding for each combination of the alternative words. */
    static List<CommandBinding> parse(String text, String prompted, Binding binding) {
        if (!text.matches("[a-z][a-z0-9_|-]*( [a-z_][a-z0-9_|-]*)+( \\{[\\w=-]+}| \\{[\\w=-]+\\.{3}}$)*")) {
            throw new IllegalArgumentException("the command '" + text
                    + "' must be a noun and a verb in lower case, followed by operands such as {id}");
        }
        var rules = new LinkedHashMap<>(binding.declaration().parameters());
        var operands = new ArrayList<Argument>();
        List<List<String>> spellings = List.of(List.of());
        for (var word : text.split(" ", -1)) {
            if (!PathTemplate.isVariable(word)) {
                spellings = spellings.stream()
                        .flatMap(start -> Stream.of(word.split("\\|", -1))
                                .map(next -> Stream.concat(start.stream(), Stream.of(next))
                                        .toList()))
                        .toList();
                continue;
            }
            var name = PathTemplate.name(word);
            operands.add(
                    name.equals(CommandSyntax.PAIRS)
                            ? new Argument(List.of(name), name, "the same as --KEY VALUE", false, true, List.of())
                            : argument(name, Binding.declared(rules, name), false, PathTemplate.isRest(word)));
            rules.remove(name);
        }
        if (!prompted.isEmpty() && !Binding.declared(rules, prompted).optional()) {
            rules.remove(prompted);
        }
        var options = Stream.concat(
                        rules.entrySet().stream()
                                .map(rule -> rule.getKey().equals(prompted)
                                        ? promptFlag(prompted, rule.getValue())
                                        : argument(
                                                rule.getKey(),
                                                rule.getValue(),
                                                rule.getValue().isFlag(),
                                                rule.getValue().repeated())),
                        binding.keys().stream().map(CommandBinding::key))
                .toList();
        return spellings.stream()
                .map(words -> new CommandBinding(
                        new CommandSyntax(
                                words,
                                binding.description(),
                                operands,
                                options,
                                binding.declaration().open()),
                        binding,
                        prompted))
                .toList();
    }

    /** Returns the values of a command line, with that of {@link Command#prompted} read from the keyboard. */
    public Map<String, List<String>> withPrompted(Map<String, List<String>> given, OperationContext context) {
        var rule = binding.declaration().parameters().get(prompted);
        if (rule == null || (rule.optional() && !given.containsKey(prompted))) {
            return given;
        }
        var values = new LinkedHashMap<>(given);
        values.put(prompted, List.of(readLine(context)));
        return values;
    }

    private String readLine(OperationContext context) {
        try {
            var line = new BufferedReader(
                            new InputStreamReader(new LimitedInput(context.keyboard()), StandardCharsets.UTF_8))
                    .readLine();
            if (line == null || line.isEmpty()) {
                throw OperationException.invalid(prompted, "is empty; type it, or pipe it to standard input");
            }
            return line;
        } catch (IOException e) {
            throw OperationException.invalid(prompted, "cannot be read from standard input: " + e.getMessage());
        }
    }

    private static Argument promptFlag(String name, Rule rule) {
        return new Argument(List.of(name), "", rule.description() + CommandSyntax.PROMPTED, false, false, List.of());
    }

    private static Argument argument(String name, Rule rule, boolean flag, boolean repeated) {
        return new Argument(
                Stream.concat(Stream.of(name), rule.aliases().stream()).toList(),
                flag ? "" : name.toUpperCase(Locale.ROOT),
                rule.description()
                        + rule.fallback()
                                .filter(value -> !value.isEmpty())
                                .map(value -> " (default: " + value + ")")
                                .orElse(""),
                !rule.optional(),
                repeated,
                rule.choices());
    }

    private static Argument key(String text) {
        var key = KEY.matcher(text);
        if (!key.matches()) {
            throw new IllegalArgumentException("'" + text + "' in @Keys must be 'name [LABEL]: description'");
        }
        return new Argument(
                List.of(key.group(1)),
                Objects.requireNonNullElse(key.group(2), ""),
                key.group(3),
                false,
                false,
                List.of());
    }
}
