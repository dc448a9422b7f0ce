package org.quorate.ha.config;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.quorate.ha.HaFile;
import org.quorate.ha.config.Rules.NodeAffinity;
import org.quorate.pve.formats.InvisibleCharacters;
import org.quorate.pve.formats.Section;
import org.quorate.pve.formats.Spelling;

/** Combines the three HA files into the services and rules that the manager applies. Immutable. */
public final class HaConfig {
    /** A configuration without services. */
    public static final HaConfig EMPTY = new HaConfig(new HaTexts("", "", "", "", Set.of()));

    private final ResourcesFile resourcesFile;
    private final RulesFile rulesFile;
    private final GroupsFile groupsFile;
    private final SortedMap<String, ResourceConfig> resources;
    private final Rules rules;
    private final String validRules;
    private final List<HaProblem> references = new ArrayList<>();

    /** Interprets the files. Invalid text yields problems, never an exception. */
    public HaConfig(HaTexts texts) {
        resourcesFile = new ResourcesFile(texts.resources());
        rulesFile = new RulesFile(texts.rules());
        groupsFile = new GroupsFile(texts.groups());
        resources = new TreeMap<>(resourcesFile.resources());
        var effective = EffectiveRules.of(rulesFile, texts.lastValidRules(), resources.values());
        validRules = effective.text();
        var written = RulesFile.parse(validRules);
        var affinities = new ArrayList<>(written.nodes());
        var holds = new TreeMap<>(effective.holds());
        for (var service : resourcesFile.sections.all()) {
            applyGroup(service, holds).ifPresent(affinities::add);
        }
        rules = new Rules(affinities, written.resources(), holds);
        references.addAll(References.check(rulesFile, groupsFile, resources.keySet(), texts.nodes()));
        references.addAll(Contradictions.check(rulesFile, rules, resources.keySet(), texts.nodes()));
    }

    /** Returns the affinity that a service has through its group, or adds a hold if the group is not known. */
    private Optional<NodeAffinity> applyGroup(SectionCheck service, Map<String, String> holds) {
        var section = service.section();
        var key = groupKey(section);
        var name = section.properties().get(key);
        if (name == null) {
            return Optional.empty();
        }
        var group = groupsFile.groups.get(name);
        if (group != null && key.equals(ResourcesFile.GROUP)) {
            if (group.nofailback()) {
                resources.computeIfPresent(section.id(), (_, resource) -> resource.withoutFailback());
            }
            return Optional.of(new NodeAffinity(name, Set.of(section.id()), group.nodes(), group.restricted(), true));
        }
        // Without any group no node can be forbidden, and release 0.1.0 ignored the key.
        boolean held = !groupsFile.isEmpty();
        var problem = service.warning(
                key,
                key.equals(ResourcesFile.GROUP)
                        ? missingGroup(name)
                        : "'" + key + "' is not a key of HA; did you mean group?",
                held ? "the service is not started or moved until this is fixed" : "the service may run on any node");
        references.add(problem);
        if (held) {
            holds.put(section.id(), EffectiveRules.waiting(problem));
        }
        return Optional.empty();
    }

    /** Returns {@code group}, or a similar key whose value is the name of a group. */
    private String groupKey(Section section) {
        return section.properties().entrySet().stream()
                .filter(option -> !section.properties().containsKey(ResourcesFile.GROUP)
                        && groupsFile.groups.containsKey(option.getValue())
                        && Spelling.nearest(option.getKey(), Set.of(ResourcesFile.GROUP))
                                .isPresent())
                .map(Map.Entry::getKey)
                .findFirst()
                .orElse(ResourcesFile.GROUP);
    }

    private String missingGroup(String name) {
        var file = HaFile.GROUPS.path();
        if (groupsFile.sections.find(GroupsFile.TYPE + ":" + name).isPresent()) {
            return "group '" + name + "' has an error in " + file;
        }
        var invisible = InvisibleCharacters.hint(name);
        return "group '" + name + "' does not exist in " + file
                + (invisible.isEmpty() ? Spelling.hint(name, groupsFile.groups.keySet()) : invisible);
    }

    /** Returns the services by id. */
    public SortedMap<String, ResourceConfig> resources() {
        return Collections.unmodifiableSortedMap(resources);
    }

    /** Returns the rules in force, including those that groups stand for. */
    public Rules rules() {
        return rules;
    }

    /** Returns the text to pass as {@link HaTexts#lastValidRules} next time. */
    public String validRules() {
        return validRules;
    }

    /** Returns the first invalid line of a file that may be a header, and may therefore hide a section. */
    public Optional<HaProblem> lostHeader(HaFile file) {
        return parsed(file).lostHeader();
    }

    /** Returns the sections of a file in their order, including invalid ones. */
    public List<Section> sections(HaFile file) {
        return parsed(file).all().stream().map(SectionCheck::section).toList();
    }

    /** Returns the problems that a file has regardless of the other files. */
    public static List<HaProblem> check(HaFile file, String text) {
        var config = new HaConfig(new HaTexts("", "", "", "", Set.of()).with(file, text));
        return Stream.concat(config.parsed(file).problems().stream(), Contradictions.check(config.rulesFile).stream())
                .toList();
    }

    /** Returns the references to what does not exist, and the contradictions. {@link #check} finds only some of the latter. */
    public List<HaProblem> references() {
        return Collections.unmodifiableList(references);
    }

    /** Returns all problems. */
    public List<HaProblem> problems() {
        return Stream.concat(
                        Stream.of(HaFile.values()).flatMap(file -> parsed(file).problems().stream()),
                        references.stream())
                .toList();
    }

    private HaSections parsed(HaFile file) {
        return switch (file) {
            case RESOURCES -> resourcesFile.sections;
            case RULES -> rulesFile.sections;
            case GROUPS -> groupsFile.sections;
        };
    }
}
