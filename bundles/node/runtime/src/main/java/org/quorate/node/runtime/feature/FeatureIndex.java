package org.quorate.node.runtime.feature;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.quorate.spi.command.Table;

/**
 * The features of a distribution and their bundles. The build generates the file from the {@code Quorate-Feature} headers.
 *
 * @param features by name
 * @param jars in the order of their installation
 */
public record FeatureIndex(Map<String, Feature> features, List<Jar> jars) {
    /** The feature that every node has. */
    static final String CORE = "core";

    /**
     * A set of bundles that is enabled as a whole.
     *
     * @param traits {@code option} if the option {@code --NAME} selects it, {@code address} if it cannot run without that option, and
     *     {@code manager} if {@code --passive} omits it
     */
    public record Feature(String name, List<String> requires, List<String> traits, String description) {}

    /** When a bundle starts. */
    public enum Phase {
        /** What the ring, the mount and the IPC sockets need. */
        EARLY,
        /** The other services. */
        NORMAL,
        /** The network servers, which are not even installed before. */
        LATE
    }

    /** A bundle, with the features that need it. */
    public record Jar(Path file, String symbolicName, List<String> features, Phase phase) {}

    /** Reads the index. A jar that an administrator has added to {@code system/} belongs to the core, and a removed one is omitted. */
    public static FeatureIndex read(Path distribution) throws FeatureException {
        var index = distribution.resolve("lib/features.tsv");
        var system = distribution.resolve("system");
        var features = new LinkedHashMap<String, Feature>();
        var jars = new ArrayList<Jar>();
        try (var directory = Files.newDirectoryStream(system, "*.jar")) {
            var unlisted = new TreeSet<Path>();
            directory.forEach(unlisted::add);
            for (var line : Files.readAllLines(index)) {
                var fields = line.split("\t", -1);
                if (fields.length != 5) {
                    throw new IOException("a line does not have five fields");
                } else if (fields[0].equals("feature")) {
                    features.put(fields[1], new Feature(fields[1], names(fields[2]), names(fields[3]), fields[4]));
                } else if (unlisted.remove(system.resolve(fields[1]))) {
                    jars.add(new Jar(system.resolve(fields[1]), fields[2], names(fields[3]), Phase.valueOf(fields[4])));
                }
            }
            if (!features.containsKey(CORE)) {
                throw new IOException("the core is missing");
            }
            for (var file : unlisted.reversed()) {
                jars.addFirst(new Jar(file, "", List.of(CORE), Phase.EARLY));
            }
        } catch (IOException | IllegalArgumentException e) {
            throw new FeatureException(index + " cannot be read (" + e + "); rebuild or reinstall the distribution");
        }
        return new FeatureIndex(features, jars);
    }

    /** Splits a comma-separated list, which may be empty. */
    static List<String> names(String list) {
        return list.isEmpty() ? List.of() : List.of(list.split(",", -1));
    }

    Feature feature(String name) throws FeatureException {
        var feature = features.get(name);
        if (feature == null) {
            throw new FeatureException("unknown feature '" + Table.printable(name) + "'; the features are "
                    + String.join(", ", features.keySet()));
        }
        return feature;
    }

    /** Returns the feature and all that it requires, directly or not. */
    Set<String> withRequired(String name) throws FeatureException {
        var all = new TreeSet<>(List.of(CORE, name));
        for (var required : feature(name).requires()) {
            all.addAll(withRequired(required));
        }
        return all;
    }

    /** Returns the bundles that any of the features needs. */
    public List<Jar> jarsOf(Collection<String> names) {
        return jars.stream()
                .filter(jar -> !Collections.disjoint(jar.features(), names))
                .toList();
    }
}
