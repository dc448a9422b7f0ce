package org.quorate.shell.guard;

import java.lang.reflect.Method;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;
import org.apache.felix.service.command.Descriptor;

/** Derives the usage of a command from its methods. */
public final class Usage {
    private Usage() {}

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
