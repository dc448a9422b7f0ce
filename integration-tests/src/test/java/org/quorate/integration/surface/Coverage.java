package org.quorate.integration.surface;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.quorate.integration.surface.Probe.Verb;

/** Checks that a recording has a probe for a success and one for a refusal for each command and route of its inventory. */
final class Coverage {
    private final List<Probe> probes;
    private final Map<String, Pattern> subjects = new HashMap<>();
    private final Set<String> successes = new HashSet<>();
    private final Set<String> refusals = new HashSet<>();

    Coverage(List<Probe> probes, Recording recording) {
        this.probes = probes;
        for (var subject : recording.entries(Inventory.FILE).keySet()) {
            subjects.put(
                    subject,
                    Pattern.compile(subject.replace("$", "\\$").replaceAll("\\{[^}]+}", "[^/ ?]+") + "([ ?].*)?"));
        }
        for (var probe : probes) {
            if (probe.isRecorded() && recording.entries(probe.file()).containsKey(probe.key())) {
                subject(probe).ifPresent((probe.verb() == Verb.REFUSE ? refusals : successes)::add);
            }
        }
    }

    /** Returns the command or route of a probe. Of several routes, the one with the fewest variables applies. */
    private Optional<String> subject(Probe probe) {
        return subjects.entrySet().stream()
                .filter(subject -> subject.getValue().matcher(probe.request()).matches())
                .map(Map.Entry::getKey)
                .min(Comparator.comparingLong(
                        subject -> subject.chars().filter(c -> c == '{').count()));
    }

    /** Returns what lacks both a probe and a stated reason. */
    List<String> gaps() {
        var gaps = new ArrayList<String>();
        for (var subject : subjects.keySet().stream().sorted().toList()) {
            var target = forwardedTo(subject).orElse(subject);
            if (!successes.contains(subject) && !successes.contains(target) && !declared(Verb.NO_SUCCESS, target)) {
                gaps.add("no success: " + subject);
            }
            if (!refusals.contains(subject) && !refusals.contains(target) && !declared(Verb.NO_REFUSAL, target)) {
                gaps.add("no refusal: " + subject);
            }
        }
        return gaps;
    }

    /** Returns the stated omissions whose command or route has such a probe, or does not exist. */
    List<String> needlessOmissions() {
        return probes.stream()
                .filter(probe -> probe.verb() == Verb.NO_SUCCESS || probe.verb() == Verb.NO_REFUSAL)
                .filter(probe -> !subjects.containsKey(probe.request())
                        || (probe.verb() == Verb.NO_SUCCESS ? successes : refusals).contains(probe.request()))
                .map(Probe::request)
                .toList();
    }

    private Optional<String> forwardedTo(String subject) {
        var words = subject.split(" ", -1);
        if (words.length != 3 || !declared(Verb.FORWARDS, words[0] + " " + words[1])) {
            return Optional.empty();
        }
        return Optional.of(Probe.SHELL + words[1] + ":" + words[2]).filter(subjects::containsKey);
    }

    private boolean declared(Verb verb, String subject) {
        return probes.stream()
                .anyMatch(probe -> probe.verb() == verb && probe.request().equals(subject));
    }
}
