package org.quorate.shell.guard;

import static org.apache.felix.service.command.Parameter.UNSPECIFIED;

import java.lang.reflect.Method;
import java.lang.reflect.Parameter;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.felix.service.command.CommandSession;
import org.apache.felix.service.command.Descriptor;
import org.apache.felix.service.command.Function;
import org.osgi.framework.Bundle;
import org.quorate.operations.declaration.CommandSyntax;
import org.quorate.operations.declaration.CommandSyntax.Argument;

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
        var arguments = parameters(method).stream()
                .collect(Collectors.partitioningBy(
                        parameter -> spellings(parameter).isEmpty(),
                        Collectors.mapping(Usage::argument, Collectors.toList())));
        return new CommandSyntax(
                List.of(scope, function),
                description(List.of(method)),
                arguments.getOrDefault(true, List.of()),
                arguments.getOrDefault(false, List.of()),
                false);
    }

    /** Returns the parameters that a user supplies. */
    private static List<Parameter> parameters(Method method) {
        return Stream.of(method.getParameters())
                .filter(parameter -> parameter.getType() != CommandSession.class)
                .toList();
    }

    /** Returns the names of an option with their dashes; none for an operand. */
    private static List<String> spellings(Parameter parameter) {
        var option = parameter.getAnnotation(org.apache.felix.service.command.Parameter.class);
        return option == null ? List.of() : List.of(option.names());
    }

    private static Argument argument(Parameter parameter) {
        var descriptor = parameter.getAnnotation(Descriptor.class);
        var option = parameter.getAnnotation(org.apache.felix.service.command.Parameter.class);
        boolean repeated = parameter.getType().isArray();
        var name = parameter.isNamePresent() ? parameter.getName().toLowerCase(Locale.ROOT) : "value";
        var description = descriptor == null ? "" : descriptor.value();
        if (parameter.getType() == Bundle.class || parameter.getType() == Bundle[].class) {
            name = "bundle";
            description = "id or symbolic name of an installed bundle; see 'quorate bundle list'";
        } else if (repeated) {
            name = name.replaceFirst("s$", "");
        }
        var names = spellings(parameter).stream()
                .map(spelling -> spelling.replaceFirst("^--?", ""))
                .distinct()
                .toList();
        var values = description.replace("'", "");
        return new Argument(
                names.isEmpty() ? List.of(name) : names,
                option == null || option.presentValue().equals(UNSPECIFIED) ? name.toUpperCase(Locale.ROOT) : "",
                description,
                names.isEmpty() && !repeated,
                repeated,
                CHOICES.matcher(values).matches() ? List.of(values.split(",? or |, ", -1)) : List.of());
    }

    /** Returns one line per overload, followed by the described arguments; without a final newline. */
    public static String of(String command, List<Method> overloads) {
        var text = new StringBuilder();
        var described = new LinkedHashMap<String, String>();
        for (var method : overloads) {
            text.append(text.isEmpty() ? "usage: " : "\n       ").append(command);
            for (var parameter : parameters(method)) {
                var argument = argument(parameter);
                var label = (String.join("|", spellings(parameter)) + " " + argument.label()).strip();
                var more = argument.repeated() && spellings(parameter).isEmpty() ? "..." : "";
                text.append(' ').append(argument.required() ? label : "[" + label + more + "]");
                if (!argument.description().isEmpty()) {
                    described.putIfAbsent(argument.description(), label);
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
