package org.quorate.ha.config;

import java.util.Collection;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The rules in force: the valid rules of the file, and the last valid version of each invalid one.
 *
 * @param text these rules in the format of the file
 * @param holds why a service may not be placed: an invalid rule names it, and the last valid version does not cover it
 */
record EffectiveRules(String text, Map<String, String> holds) {
    private static final Pattern BETWEEN_NAMES = Pattern.compile("[^a-z0-9_.:-]+");

    static EffectiveRules of(RulesFile file, String lastValid, Collection<ResourceConfig> services) {
        var saved = new RulesFile(lastValid);
        var missing = new StringBuilder();
        var covered = new HashSet<String>();
        if (file.sections.lostHeader().isPresent()) {
            for (var rule : saved.sections.all()) {
                if (file.sections.find(rule.section().id()).isEmpty()) {
                    missing.append(rule.text());
                    covered.addAll(saved.servicesOf(rule.section().id()));
                }
            }
        }
        var text = new StringBuilder();
        var holds = new TreeMap<String, String>();
        for (var rule : file.sections.all()) {
            var id = rule.section().id();
            if (rule.isValid()) {
                text.append(rule.text());
            } else if (!isDisabled(rule)) {
                saved.sections.find(id).ifPresent(earlier -> text.append(earlier.text()));
                named(rule.text(), services).stream()
                        .filter(service -> !saved.servicesOf(id).contains(service) && !covered.contains(service))
                        .forEach(service ->
                                holds.put(service, waiting(rule.firstError().orElseThrow())));
            }
        }
        for (var orphan : file.sections.orphans()) {
            named(orphan.text(), services).stream()
                    .filter(service -> !covered.contains(service))
                    .forEach(service -> holds.putIfAbsent(service, waiting(orphan.problem())));
        }
        return new EffectiveRules(text.append(missing).toString(), holds);
    }

    /** A section with an invalid line may have received the key from the section after it. */
    private static boolean isDisabled(SectionCheck rule) {
        return rule.section().isSet("disable")
                && rule.problems().stream().noneMatch(problem -> problem.key().isEmpty());
    }

    static String waiting(HaProblem problem) {
        return "waiting for a correction of " + problem.place() + ": " + problem.message();
    }

    /** Returns the services that invalid lines may refer to, in any letter case and with or without their type. */
    private static Set<String> named(String text, Collection<ResourceConfig> services) {
        var words = text.toLowerCase(Locale.ROOT)
                .lines()
                .filter(line -> !line.strip().startsWith("#"))
                .flatMap(BETWEEN_NAMES::splitAsStream)
                .collect(Collectors.toSet());
        return services.stream()
                .filter(service -> words.contains(service.id().toLowerCase(Locale.ROOT))
                        || words.contains(service.name().toLowerCase(Locale.ROOT)))
                .map(ResourceConfig::id)
                .collect(Collectors.toSet());
    }
}
