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
import java.util.stream.Stream;
import org.quorate.integration.surface.Probe.Verb;

/** Checks that a recording has a probe for a success and one for a refusal for each command and route of its inventory. */
final class Coverage {
    /** The nouns whose commands for a terminal are those of a program. */
    private static final Map<String, String> GUEST_PROGRAMS = Map.of("vm", "qm", "ct", "pct");

    private final List<Probe> probes;
    private final Bindings bindings;
    private final Map<String, Pattern> subjects = new HashMap<>();
    private final Set<String> successes = new HashSet<>();
    private final Set<String> refusals = new HashSet<>();

    Coverage(List<Probe> probes, Recording recording) {
        this(probes, recording, Bindings.NONE);
    }

    Coverage(List<Probe> probes, Recording recording, Bindings bindings) {
        this.bindings = bindings;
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

    /** Returns the command or route of a probe. Of several routes, the one with the fewest variables applies; of several commands, the longest. */
    private Optional<String> subject(Probe probe) {
        return subjects.entrySet().stream()
                .filter(subject -> subject.getValue().matcher(probe.request()).matches())
                .map(Map.Entry::getKey)
                .min(Comparator.<String>comparingLong(
                                subject -> subject.chars().filter(c -> c == '{').count())
                        .thenComparing(String::length, Comparator.reverseOrder()));
    }

    /** Returns what lacks both a probe and a stated reason. */
    List<String> gaps() {
        var gaps = new ArrayList<String>();
        for (var subject : subjects.keySet().stream().sorted().toList()) {
            if (!isCovered(subject, Verb.OK)) {
                gaps.add("no success: " + subject);
            }
            if (!isCovered(subject, Verb.REFUSE)) {
                gaps.add("no refusal: " + subject);
            }
        }
        return gaps;
    }

    private boolean isCovered(String subject, Verb outcome) {
        return isProbed(subject, outcome)
                || forwardedTo(subject)
                        .filter(target -> isCovered(target, outcome))
                        .isPresent()
                || bindings.cover(
                        subject,
                        binding -> isProbed(binding, outcome)
                                || probes.stream()
                                        .anyMatch(probe ->
                                                probe.verb() == outcome && Bindings.begins(probe.request(), binding)));
    }

    private boolean isProbed(String subject, Verb outcome) {
        return outcome == Verb.OK
                ? successes.contains(subject) || declared(Verb.NO_SUCCESS, subject)
                : refusals.contains(subject) || declared(Verb.NO_REFUSAL, subject);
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
        if (words.length > 3 && words[1].equals("quorate")) {
            return Stream.of(
                            Probe.SHELL + words[2] + ":" + words[3],
                            Probe.PROGRAM + GUEST_PROGRAMS.getOrDefault(words[2], words[2]) + " " + words[3])
                    .filter(subjects::containsKey)
                    .findFirst();
        }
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
