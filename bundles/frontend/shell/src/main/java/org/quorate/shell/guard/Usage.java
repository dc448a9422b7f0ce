package org.quorate.shell.guard;

import java.lang.reflect.Method;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.felix.service.command.Descriptor;
import org.apache.felix.service.command.Function;
import org.quorate.operations.declaration.CommandSyntax;

/** Derives the usage of a command from its methods. */
public final class Usage {
    /** A description that lists all values, such as "enable or disable". */
    private static final Pattern CHOICES = Pattern.compile("\\w+(, \\w+)*,? or \\w+");

    private Usage() {}

    /** Returns the methods that Gogo chooses from for a function, fewest parameters first. */
    public static List<Method> overloads(String function, List<Method> methods) {
        var name = function.toLowerCase(Locale.ROOT);
        var names = Set.of(name, "_" + name, "get" + name, "is" + name, "set" + name);
        return methods.stream()
                .filter(method -> Function.class.isAssignableFrom(method.getDeclaringClass())
                        ? method.getName().equals("execute")
                        : names.contains(method.getName().toLowerCase(Locale.ROOT)))
                .sorted(Comparator.comparingInt(Method::getParameterCount).thenComparing(Method::toString))
                .toList();
    }

    /** Describes a Gogo method like a declared command. */
    public static CommandSyntax syntax(String scope, String function, Method method) {
        var arguments = Argument.of(method).stream()
                .collect(Collectors.partitioningBy(
                        argument -> argument.options().isEmpty(),
                        Collectors.mapping(Usage::declared, Collectors.toList())));
        return new CommandSyntax(
                List.of(scope, function),
                description(List.of(method)),
                arguments.getOrDefault(true, List.of()),
                arguments.getOrDefault(false, List.of()),
                false);
    }

    private static CommandSyntax.Argument declared(Argument argument) {
        boolean operand = argument.options().isEmpty();
        var values = argument.description().replace("'", "");
        return new CommandSyntax.Argument(
                operand
                        ? List.of(argument.name())
                        : argument.options().stream()
                                .map(option -> option.replaceFirst("^--?", ""))
                                .distinct()
                                .toList(),
                argument.flag() ? "" : argument.name().toUpperCase(Locale.ROOT),
                argument.description(),
                operand && !argument.repeated(),
                argument.repeated(),
                CHOICES.matcher(values).matches() ? List.of(values.split(",? or |, ", -1)) : List.of());
    }

    /** Returns one line per overload, followed by the described arguments; without a final newline. */
    public static String of(String command, List<Method> overloads) {
        var text = new StringBuilder();
        var described = new LinkedHashMap<String, String>();
        for (var method : overloads) {
            text.append(text.isEmpty() ? "usage: " : "\n       ").append(command);
            for (var argument : Argument.of(method)) {
                text.append(' ').append(argument.synopsis());
                if (!argument.description().isEmpty()) {
                    described.putIfAbsent(
                            argument.description(), argument.synopsis().replaceAll("[\\[\\].]", ""));
                }
            }
        }
        int width = described.values().stream().mapToInt(String::length).max().orElse(0);
        described.forEach((description, label) -> text.append("\n  ")
                .append(label)
                .repeat(' ', width - label.length() + 2)
                .append(description));
        return text.toString();
    }

    /** Returns the descriptions of the overloads, one per line. */
    public static String description(List<Method> overloads) {
        return overloads.stream()
                .filter(method -> method.isAnnotationPresent(Descriptor.class))
                .map(method -> method.getAnnotation(Descriptor.class).value())
                .distinct()
                .collect(Collectors.joining("\n"));
    }
}
