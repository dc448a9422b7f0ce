package org.quorate.shell.guard;

import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import org.apache.felix.service.command.CommandSession;
import org.apache.felix.service.command.Descriptor;
import org.apache.felix.service.command.Parameter;
import org.osgi.framework.Bundle;

/**
 * One parameter of a command method.
 *
 * @param name in lower case and singular; {@code value} if the class file has no parameter names
 * @param options the spellings of an option; empty for a positional argument
 * @param flag whether the option takes no value
 * @param repeated whether it takes all remaining arguments
 */
public record Argument(String name, String description, List<String> options, boolean flag, boolean repeated) {
    /** Returns the parameters that a user supplies. */
    public static List<Argument> of(Method method) {
        return Arrays.stream(method.getParameters())
                .filter(parameter -> parameter.getType() != CommandSession.class)
                .map(Argument::of)
                .toList();
    }

    private static Argument of(java.lang.reflect.Parameter parameter) {
        var descriptor = parameter.getAnnotation(Descriptor.class);
        var option = parameter.getAnnotation(Parameter.class);
        boolean repeated = parameter.getType().isArray();
        var name = parameter.isNamePresent() ? parameter.getName().toLowerCase(Locale.ROOT) : "value";
        var description = descriptor == null ? "" : descriptor.value();
        if (parameter.getType() == Bundle.class || parameter.getType() == Bundle[].class) {
            name = "bundle";
            description = "id or symbolic name of an installed bundle; see bundle:list";
        }
        return new Argument(
                repeated ? name.replaceFirst("s$", "") : name,
                description,
                option == null ? List.of() : List.of(option.names()),
                option != null && !option.presentValue().equals(Parameter.UNSPECIFIED),
                repeated);
    }

    /** Returns how the argument appears in a usage line. */
    String synopsis() {
        var label = name.toUpperCase(Locale.ROOT);
        if (!options.isEmpty()) {
            return "[" + String.join("|", options) + (flag ? "" : " " + label) + "]";
        }
        return repeated ? "[" + label + "...]" : label;
    }
}
