package org.quorate.ha.ocf;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.quorate.pve.formats.Spelling;
import org.quorate.spi.ha.OptionProblem;

/** Checks the options of a primitive. */
final class ParameterCheck {
    /** Read by the shell library of all agents. */
    private static final Pattern UNIVERSAL = Pattern.compile("trace_(ra|file|dir)|CRM_meta_.*|OCF_RESKEY_.*");

    private ParameterCheck() {}

    /**
     * Returns the problems of the options.
     *
     * @param metadata empty if it is unknown
     * @param strict whether commands refuse every problem, or only misspellings and invalid values
     */
    static List<OptionProblem> of(Primitive primitive, Optional<AgentMetadata> metadata, boolean strict) {
        var problems = new ArrayList<OptionProblem>();
        var options = primitive.options();
        var prefix = primitive.prefix();
        var unset = new TreeSet<>(Primitive.KEYS);
        metadata.ifPresent(known -> unset.addAll(known.parameters()));
        unset.removeIf(key -> options.containsKey(key) || options.containsKey(Primitive.PARAMETER + key));
        var meantKeys = new HashSet<String>();
        for (var key : new TreeSet<>(options.keySet())) {
            if (Primitive.KEYS.contains(key)) {
                expected(primitive, key)
                        .ifPresent(text -> problems.add(new OptionProblem(
                                prefix + key, prefix + key + " '" + options.get(key) + "' must be " + text, true)));
            } else if (metadata.isPresent()
                    && !metadata.get().parameters().contains(key)
                    && !UNIVERSAL.matcher(key).matches()) {
                var meant = Spelling.nearest(key, unset).or(() -> swapped(key, unset));
                meant.ifPresent(meantKeys::add);
                problems.add(new OptionProblem(
                        prefix + key,
                        "'" + key + "' is not a parameter of " + primitive.agentName()
                                + meant.map(other -> "; did you mean " + prefix + other + "? To")
                                        .orElse("; remove it. To")
                                + " pass it anyway, write " + prefix + Primitive.PARAMETER + key,
                        strict || meant.isPresent()));
            }
        }
        for (var key : unset) {
            if (metadata.isPresent() && metadata.get().required().contains(key) && !meantKeys.contains(key)) {
                problems.add(new OptionProblem(
                        "",
                        primitive.agentName() + " requires the parameter '" + key + "'; set " + prefix + key,
                        strict));
            }
        }
        return problems;
    }

    /** Finds two swapped neighbors, which {@link Spelling} misses in short names such as {@code ip} and {@code port}. */
    private static Optional<String> swapped(String key, Set<String> known) {
        return IntStream.range(1, key.length())
                .mapToObj(i -> key.substring(0, i - 1) + key.charAt(i) + key.charAt(i - 1) + key.substring(i + 1))
                .filter(known::contains)
                .findFirst();
    }

    /** Returns what an invalid value must be; empty if it is valid. */
    private static Optional<String> expected(Primitive primitive, String key) {
        return switch (key) {
            case Primitive.AGENT -> Optional.empty();
            case Primitive.DEPTH -> primitive.depth().isPresent() ? Optional.empty() : Optional.of("0, 10 or 20");
            default -> primitive.time(key).isPresent() ? Optional.empty() : Optional.of("a time such as 90s or 5m");
        };
    }
}
