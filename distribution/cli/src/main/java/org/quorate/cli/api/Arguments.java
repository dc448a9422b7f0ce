package org.quorate.cli.api;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.quorate.launcher.StartException;

/**
 * A command line with an open set of options: {@code --name value}, {@code --name=value}, {@code -name value} or a bare {@code --name}.
 * It is split without a syntax, because options may precede the command, and only the node knows the parameters of a route.
 */
final class Arguments {
    private static final Pattern OPTION = Pattern.compile("--?([A-Za-z][\\w.-]*)(?:=(.*))?", Pattern.DOTALL);
    private static final Set<String> FLAGS =
            Set.of("help", "h", "verbose", "v", "noborder", "noheader", "quiet", "json");

    /** Never accepted as arguments, which every user of the machine can see. */
    static final Set<String> SECRETS = Set.of("password", "confirmation-password");

    private final String program;
    private final List<String> words = new ArrayList<>();
    private final Map<String, Optional<String>> options = new LinkedHashMap<>();

    Arguments(String program, List<String> arguments) throws StartException {
        this.program = program;
        for (int i = 0; i < arguments.size(); i++) {
            if (arguments.get(i).equals("--")) {
                words.addAll(arguments.subList(i + 1, arguments.size()));
                break;
            }
            var option = OPTION.matcher(arguments.get(i));
            if (!option.matches()) {
                words.add(arguments.get(i));
                continue;
            }
            var value = option.group(2);
            if (value == null && i + 1 < arguments.size() && isValue(option.group(1), arguments.get(i + 1))) {
                value = arguments.get(++i);
            }
            add(option.group(1), value);
        }
    }

    private static boolean isValue(String name, String next) {
        return FLAGS.contains(name)
                ? next.matches("[01]")
                : !next.equals("--") && !OPTION.matcher(next).matches();
    }

    private void add(String name, @Nullable String value) throws StartException {
        if (options.put(name, Optional.ofNullable(value)) != null) {
            throw error("--" + name + " is given twice; give it once, and separate the items of a list with commas");
        }
    }

    /** Returns the arguments that are not options. */
    List<String> words() {
        return List.copyOf(words);
    }

    /** Returns the options that have not been taken; a value is empty if the option stands alone. */
    Map<String, Optional<String>> options() {
        return new LinkedHashMap<>(options);
    }

    /** Removes an option and returns its value. */
    Optional<String> take(String name) throws StartException {
        var value = options.remove(name);
        if (value != null && value.isEmpty()) {
            throw error("--" + name + " needs a value");
        }
        return value == null ? Optional.empty() : value;
    }

    /** Removes a flag and returns whether it is set. */
    boolean takeFlag(String name) throws StartException {
        var value = options.containsKey(name) ? options.remove(name).orElse("1") : "0";
        if (!value.matches("[01]")) {
            throw error("--" + name + " must be 0 or 1");
        }
        return value.equals("1");
    }

    /** Replaces each option that is the start of exactly one of these names, such as {@code --role}, with that name. */
    void expand(Collection<String> names) throws StartException {
        for (var given : List.copyOf(options.keySet())) {
            var candidates =
                    names.stream().filter(name -> name.startsWith(given)).toList();
            if (candidates.size() == 1) {
                var value = Objects.requireNonNull(options.remove(given));
                add(candidates.getFirst(), value.orElse(null));
            }
        }
    }

    void refuseOptions() throws StartException {
        if (!options.isEmpty()) {
            throw error("unknown option --" + options.keySet().iterator().next() + "; see '" + program + " help'");
        }
    }

    StartException error(String problem) {
        return StartException.usage(program + ": " + problem);
    }

    void refuseVisibleSecrets() throws StartException {
        for (var name : SECRETS) {
            if (options.getOrDefault(name, Optional.empty()).isPresent()) {
                throw error("other users can see arguments; give --" + name
                        + " without a value, and type the password or pipe it to standard input");
            }
        }
    }

    StartException missingValue(String name) {
        return error("--" + name + " needs a value; write --" + name + "=VALUE if the value starts with a dash");
    }
}
