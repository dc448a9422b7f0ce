package org.quorate.ha.config;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.quorate.ha.HaFile;
import org.quorate.ha.config.Rules.NodeAffinity;
import org.quorate.ha.config.Rules.ResourceAffinity;

/** Interprets {@code ha/rules.cfg}. */
public final class RulesFile {
    /** The path in the cluster file system. */
    public static final String PATH = HaFile.RULES.path();

    static final String NODE_AFFINITY = "node-affinity";
    static final String RESOURCE_AFFINITY = "resource-affinity";
    static final String RESOURCES = "resources";

    private static final Pattern SERVICE = Pattern.compile("[a-z][a-z0-9-]*:[A-Za-z0-9][A-Za-z0-9_.-]*");
    private static final Set<String> NODE_KEYS = Set.of(RESOURCES, "nodes", "strict", "disable", "comment");
    private static final Set<String> RESOURCE_KEYS = Set.of(RESOURCES, "affinity", "disable", "comment");

    final HaSections sections;
    private final List<NodeAffinity> nodes = new ArrayList<>();
    private final List<ResourceAffinity> resources = new ArrayList<>();
    private final Map<String, Set<String>> applied = new HashMap<>();

    RulesFile(String text) {
        sections = new HaSections(
                HaFile.RULES,
                text,
                "until this is fixed, the last valid rules stay active, and other services in this rule are not started or moved");
        for (var check : sections.all()) {
            switch (check.section().type()) {
                case NODE_AFFINITY -> addNodeAffinity(check);
                case RESOURCE_AFFINITY -> addResourceAffinity(check);
                default -> check.error("", "the type must be 'node-affinity' or 'resource-affinity'");
            }
        }
    }

    /** Returns the rules that are valid and not disabled. */
    public static Rules parse(String text) {
        return new RulesFile(text).rules();
    }

    Rules rules() {
        return new Rules(nodes, resources);
    }

    /** Returns the services to which the rule {@code TYPE:NAME} is applied. */
    Set<String> servicesOf(String id) {
        return applied.getOrDefault(id, Set.of());
    }

    /** Returns the number of services below which a rule of a type has no effect. */
    static int minimum(String type) {
        return type.equals(RESOURCE_AFFINITY) ? 2 : 1;
    }

    private void addNodeAffinity(SectionCheck check) {
        check.allowOnly(NODE_KEYS);
        var rule = new NodeAffinity(check.section().name(), services(check), check.nodes(), check.flag("strict"));
        if (applies(check, rule.services())) {
            nodes.add(rule);
        }
    }

    private void addResourceAffinity(SectionCheck check) {
        check.allowOnly(RESOURCE_KEYS);
        var services = services(check);
        var affinity = check.section().properties().getOrDefault("affinity", "");
        if (!affinity.equals("positive") && !affinity.equals("negative")) {
            check.error("affinity", SectionCheck.mustBe("affinity", affinity, "'positive' or 'negative'"));
        }
        if (applies(check, services)) {
            resources.add(new ResourceAffinity(check.section().name(), services, affinity.equals("positive")));
        }
    }

    private boolean applies(SectionCheck check, Set<String> services) {
        boolean disabled = check.flag("disable");
        int minimum = minimum(check.section().type());
        if (!check.section().properties().containsKey(RESOURCES)) {
            check.error(RESOURCES, "the key resources is missing");
        } else if (services.size() < minimum) {
            check.warn(
                    RESOURCES,
                    "resources must name " + (minimum == 1 ? "one" : "two") + " or more",
                    "the rule has no effect");
        } else if (!disabled && check.isValid()) {
            applied.put(check.section().id(), services);
        }
        return applied.containsKey(check.section().id());
    }

    private static Set<String> services(SectionCheck check) {
        var services = new LinkedHashSet<>(check.section().list(RESOURCES));
        for (var service : services) {
            if (!SERVICE.matcher(service).matches()) {
                check.error(RESOURCES, SectionCheck.mustBe("resources:", service, "TYPE:NAME"));
            }
        }
        return services;
    }
}
