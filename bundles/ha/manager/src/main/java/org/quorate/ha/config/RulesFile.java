package org.quorate.ha.config;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.quorate.ha.config.Rules.NodeAffinity;
import org.quorate.ha.config.Rules.ResourceAffinity;
import org.quorate.pve.formats.Section;

/** Interprets {@code ha/rules.cfg}. */
public final class RulesFile {
    /** The path in the cluster file system. */
    public static final String PATH = "ha/rules.cfg";

    private static final Pattern NODE =
            Pattern.compile("([A-Za-z0-9][A-Za-z0-9-]*)(?:\\.[A-Za-z0-9.-]+)?(?::([0-9]{1,4}))?");
    private static final Pattern SERVICE = Pattern.compile("[a-z][a-z0-9-]*:[A-Za-z0-9][A-Za-z0-9_.-]*");
    private static final Set<String> NODE_KEYS = Set.of("resources", "nodes", "strict", "disable", "comment");
    private static final Set<String> RESOURCE_KEYS = Set.of("resources", "affinity", "disable", "comment");

    private RulesFile() {}

    /**
     * Returns the rules that are not disabled.
     *
     * @throws HaConfigException listing every error
     */
    public static Rules parse(String text) throws HaConfigException {
        var nodes = new ArrayList<NodeAffinity>();
        var resources = new ArrayList<ResourceAffinity>();
        var problems = new ArrayList<String>();
        for (var section : HaSections.parse(PATH, text)) {
            try {
                switch (section.type()) {
                    case "node-affinity" -> nodeAffinity(section).ifPresent(nodes::add);
                    case "resource-affinity" -> resourceAffinity(section).ifPresent(resources::add);
                    default -> throw new HaConfigException("must be 'node-affinity' or 'resource-affinity'");
                }
            } catch (HaConfigException e) {
                problems.add(HaSections.describe(section, e));
            }
        }
        if (!problems.isEmpty()) {
            throw new HaConfigException(String.join("; ", problems));
        }
        return new Rules(nodes, resources);
    }

    private static Optional<NodeAffinity> nodeAffinity(Section section) throws HaConfigException {
        check(section, NODE_KEYS);
        var services = services(section, 1);
        var nodes = new TreeMap<String, Integer>();
        for (var word : words(section, "nodes", 1)) {
            var node = NODE.matcher(word);
            if (!node.matches()) {
                throw new HaConfigException("nodes", "nodes: '" + word + "' must be NODE or NODE:PRIORITY");
            }
            nodes.put(
                    node.group(1),
                    Optional.ofNullable(node.group(2)).map(Integer::valueOf).orElse(0));
        }
        return isSet(section, "disable")
                ? Optional.empty()
                : Optional.of(new NodeAffinity(section.name(), services, nodes, isSet(section, "strict")));
    }

    private static Optional<ResourceAffinity> resourceAffinity(Section section) throws HaConfigException {
        check(section, RESOURCE_KEYS);
        var services = services(section, 2);
        var affinity = section.properties().getOrDefault("affinity", "");
        if (!affinity.equals("positive") && !affinity.equals("negative")) {
            throw new HaConfigException("affinity", "affinity '" + affinity + "' must be 'positive' or 'negative'");
        }
        return isSet(section, "disable")
                ? Optional.empty()
                : Optional.of(new ResourceAffinity(section.name(), services, affinity.equals("positive")));
    }

    private static void check(Section section, Set<String> known) throws HaConfigException {
        for (var key : section.properties().keySet()) {
            if (!known.contains(key)) {
                throw new HaConfigException(
                        key,
                        "'" + key + "' is unknown; valid keys are "
                                + String.join(", ", known.stream().sorted().toList()));
            }
        }
    }

    private static Set<String> services(Section section, int least) throws HaConfigException {
        var services = words(section, "resources", least);
        for (var service : services) {
            if (!SERVICE.matcher(service).matches()) {
                throw new HaConfigException("resources", "resources: '" + service + "' must be TYPE:NAME");
            }
        }
        return services;
    }

    private static Set<String> words(Section section, String key, int least) throws HaConfigException {
        var words = new LinkedHashSet<>(section.list(key));
        if (words.size() < least) {
            throw new HaConfigException(key, key + " must name " + (least == 1 ? "one or more" : "two or more"));
        }
        return words;
    }

    private static boolean isSet(Section section, String key) throws HaConfigException {
        return switch (section.properties().getOrDefault(key, "0")) {
            case "", "1" -> true;
            case "0" -> false;
            default -> throw new HaConfigException(key, key + " must be 0 or 1");
        };
    }
}
