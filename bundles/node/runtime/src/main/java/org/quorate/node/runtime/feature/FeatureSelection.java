package org.quorate.node.runtime.feature;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.quorate.node.demand.NodeFeatures;
import org.quorate.node.mode.PassiveMode;

/**
 * Decides which features a node runs.
 *
 * @param requested the value of {@code --features}
 * @param options the given options that affect the selection, without their dashes
 * @param overrides the contents of {@code etc/quorate.features}
 */
public record FeatureSelection(
        FeatureIndex index, List<String> requested, List<String> options, Map<String, Boolean> overrides) {
    /** In {@code --features}: every feature that needs no option. */
    public static final String DEFAULT = "default";

    private static final String PACKAGE = " (Debian package: see /etc/default/quorate)";
    private static final String REQUESTED = "quorate.features.requested";
    private static final String OPTIONS = "quorate.features.options";

    /** Reads the index and the overrides, and checks the requested names. */
    public static FeatureSelection read(Path distribution, Path home, List<String> requested, List<String> options)
            throws FeatureException {
        var index = FeatureIndex.read(distribution);
        var selection = new FeatureSelection(index, requested, options, overrides(home, index));
        for (var name : requested) {
            try {
                if (!name.equals(DEFAULT)) {
                    selection.requireAvailable(name);
                }
            } catch (FeatureException e) {
                throw new FeatureException("--features: " + e.getMessage());
            }
        }
        return selection;
    }

    private static Map<String, Boolean> overrides(Path home, FeatureIndex index) throws FeatureException {
        try {
            return FeatureFile.in(home).read(index);
        } catch (FeatureException e) {
            if (PassiveMode.omitsRefusedSettings()) {
                return Map.of();
            }
            throw e;
        }
    }

    /** Reads the selection of a running node, whose launcher has set the {@link #frameworkProperties}. */
    static FeatureSelection read(Path distribution, Path home, Function<String, @Nullable String> properties)
            throws FeatureException {
        // The commands rewrite the file, so they must refuse an invalid one even if the start has omitted it.
        var _ = FeatureFile.in(home).read(FeatureIndex.read(distribution));
        return read(
                distribution,
                home,
                FeatureIndex.names(Objects.requireNonNullElse(properties.apply(REQUESTED), DEFAULT)),
                FeatureIndex.names(Objects.requireNonNullElse(properties.apply(OPTIONS), "")));
    }

    /** Returns the properties that pass the command line, and the symbolic names of all built-in bundles, to the framework. */
    public Map<String, String> frameworkProperties() {
        var names = index.jars().stream().map(FeatureIndex.Jar::symbolicName).toList();
        return Map.of(
                REQUESTED,
                String.join(",", requested),
                OPTIONS,
                String.join(",", options),
                NodeFeatures.KNOWN,
                String.join(",", index.features().keySet()),
                "quorate.bundles",
                String.join(",", names));
    }

    /** Returns the features to run. An option takes precedence over the overrides, and those over {@code --features}. */
    public Set<String> enabled() throws FeatureException {
        var wanted = new TreeSet<String>();
        var enabled = new TreeSet<>(Set.of(FeatureIndex.CORE));
        for (var feature : index.features().values()) {
            var name = feature.name();
            if (options.contains(name)) {
                enabled.addAll(index.withRequired(name));
            } else if (obstacle(name).isEmpty()
                    && (requested.contains(name)
                            || overrides.getOrDefault(name, false)
                            || (requested.contains(DEFAULT) && !feature.traits().contains("option")))) {
                wanted.addAll(index.withRequired(name));
            }
        }
        for (var name : wanted) {
            if (index.withRequired(name).stream()
                    .allMatch(needed -> enabled.contains(needed) || overrides.getOrDefault(needed, true))) {
                enabled.add(name);
            }
        }
        return enabled;
    }

    /** Returns the bundles to start. With {@code --passive}, they include those that only read and edit the files of the omitted features. */
    public List<FeatureIndex.Jar> jars() throws FeatureException {
        var features = enabled();
        if (options.contains("passive") && features.contains("inventory")) {
            features.add("passive");
        }
        return index.jarsOf(features);
    }

    /** Returns the bundles of the features that only {@code --passive} omits, including libraries that other features share. */
    public List<FeatureIndex.Jar> passiveJars() throws FeatureException {
        var others =
                options.stream().filter(option -> !option.equals("passive")).toList();
        var omitted = new TreeSet<>(new FeatureSelection(index, requested, others, overrides).enabled());
        omitted.removeAll(enabled());
        return index.jarsOf(omitted);
    }

    /** Returns a message for each override that has no effect. */
    public List<String> warnings() throws FeatureException {
        var enabled = enabled();
        var warnings = new ArrayList<String>();
        for (var override : overrides.entrySet()) {
            var name = override.getKey();
            if (override.getValue() && !enabled.contains(name)) {
                warnings.add("etc/quorate.features enables " + name + ", which stays disabled: "
                        + obstacle(name)
                                .orElse("it requires a disabled feature; run 'quorate feature enable " + name + "'"));
            } else if (!override.getValue() && enabled.contains(name)) {
                warnings.add("etc/quorate.features disables " + name
                        + ", which stays enabled because the node or one of its options needs it; delete the line");
            }
        }
        return warnings;
    }

    /** Returns why the options of the node do not allow a feature, with the remedy. */
    public Optional<String> obstacle(String name) throws FeatureException {
        for (var needed : index.withRequired(name)) {
            var traits = index.feature(needed).traits();
            if (traits.contains("manager") && options.contains("passive")) {
                return Optional.of(
                        "--passive leaves " + name + " to other daemons; start the node without that option");
            }
            if (traits.contains("address") && !options.contains(needed)) {
                return Optional.of(name + " needs a port; start the node with --" + needed + " [ADDR:]PORT" + PACKAGE);
            }
        }
        return Optional.empty();
    }

    private void requireAvailable(String name) throws FeatureException {
        var obstacle = obstacle(name);
        if (obstacle.isPresent()) {
            throw new FeatureException(obstacle.get());
        }
    }

    /** Returns the running features plus the named ones and all that they require. */
    Set<String> adding(Set<String> running, List<String> names) throws FeatureException {
        var result = new TreeSet<>(running);
        for (var name : names) {
            requireAvailable(name);
            result.addAll(index.withRequired(name));
        }
        return result;
    }

    /** Returns the running features without the named ones, unless an option or a remaining feature needs one of those. */
    Set<String> removing(Set<String> running, List<String> names) throws FeatureException {
        var result = new TreeSet<>(running);
        result.removeAll(names);
        for (var name : names) {
            if (index.feature(name).name().equals(FeatureIndex.CORE)) {
                throw new FeatureException("core cannot be disabled; 'quorate node stop' stops the node");
            }
            var dependents = new ArrayList<String>();
            for (var other : running) {
                if (!index.withRequired(other).contains(name)) {
                    continue;
                }
                if (options.contains(other)) {
                    throw new FeatureException("the option --" + other + " needs " + name
                            + "; start the node without that option" + PACKAGE);
                }
                if (result.contains(other)) {
                    dependents.add(other);
                }
            }
            if (!dependents.isEmpty()) {
                throw new FeatureException(
                        name + " is required by " + String.join(", ", dependents) + "; name these in the same command");
            }
        }
        return result;
    }

    /** Returns the overrides with the named features switched. Enabling a feature that the command line selects needs no override. */
    Map<String, Boolean> overridesWith(Set<String> names, boolean enable) throws FeatureException {
        var base = new FeatureSelection(index, requested, options, Map.of()).enabled();
        var result = new TreeMap<>(overrides);
        for (var name : names) {
            if (enable && base.contains(name)) {
                result.remove(name);
            } else {
                result.put(name, enable);
            }
        }
        return result;
    }
}
