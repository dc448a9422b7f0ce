package org.quorate.tools.hasim;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.quorate.pve.formats.Spelling;

/** A valid command of a scenario. */
record Command(List<String> words) {
    static final String SERVICE_ID = "[a-z][a-z0-9-]*:[A-Za-z0-9][A-Za-z0-9_.-]*";

    private static final String STATES = "started|enabled|stopped|disabled|ignored";

    /** The syntax. The words after a {@code [} are optional. */
    private static final List<String> FORMS = List.of(
            "power NODE on|off",
            "network NODE on|off",
            "shutdown NODE",
            "reboot NODE",
            "restart-lrm NODE",
            "crm NODE start|stop|enable-node-maintenance|disable-node-maintenance|arm-ha",
            "crm NODE disarm-ha freeze|ignore",
            "service SERVICE " + STATES + "|delete",
            "service SERVICE migrate|relocate|manual-migrate NODE",
            "service SERVICE stop SECONDS",
            "service SERVICE add NODE [" + STATES + " [0|1]]",
            "service SERVICE lock|unlock [NAME]",
            "service SERVICE set-static-stats maxcpu|maxmem NUMBER [maxcpu|maxmem NUMBER]",
            "service SERVICE set-dynamic-stats cpu|mem NUMBER [cpu|mem NUMBER]",
            "cfs NODE rw|update fail|work",
            "pve-manager-version NODE set VERSION",
            "skip-round crm|lrm [ROUNDS]",
            "delay SECONDS");

    /**
     * Parses a command.
     *
     * @param services the services that exist before the command; {@code add} extends the set
     */
    static Command parse(String place, String text, Set<String> nodes, Set<String> services) throws ScenarioException {
        var words = List.of(text.strip().split("\\s+", -1));
        var at = place + ": '" + text + "'";
        var form = FORMS.stream()
                .filter(candidate -> matches(candidate, words))
                .findFirst()
                .orElseThrow(() -> new ScenarioException(at, expected(words)));
        var tokens = tokens(form);
        for (int i = 0; i < words.size(); i++) {
            var word = words.get(i);
            if (tokens.get(i).equals("NODE")) {
                requireNode(at, word, nodes);
            } else if (tokens.get(i).equals("SERVICE") && !words.get(2).equals("add") && !services.contains(word)) {
                throw new ScenarioException(
                        at,
                        "there is no service " + word + "; add it first with 'service " + word + " add NODE'"
                                + Spelling.hint(word, services));
            }
        }
        if (words.getFirst().equals("service")) {
            if (words.get(2).equals("delete")) {
                services.remove(words.get(1));
            } else if (words.get(2).equals("add") && !services.add(words.get(1))) {
                throw new ScenarioException(at, words.get(1) + " already exists; choose another id");
            }
        }
        return new Command(words);
    }

    static String requireNode(String place, String name, Set<String> nodes) throws ScenarioException {
        if (!nodes.contains(name)) {
            throw new ScenarioException(
                    place, "there is no node '" + name + "'; the nodes are " + String.join(", ", new TreeSet<>(nodes)));
        }
        return name;
    }

    private static List<String> tokens(String form) {
        return List.of(form.replaceAll("[\\[\\]]", "").split(" ", -1));
    }

    private static boolean matches(String form, List<String> words) {
        var written = form.split(" ", -1);
        boolean complete = words.size() == written.length
                || words.size() < written.length && written[words.size()].startsWith("[");
        return complete && matching(form, words) == words.size();
    }

    /** Returns how many leading words fit a form. */
    private static int matching(String form, List<String> words) {
        var tokens = tokens(form);
        int count = 0;
        while (count < Math.min(tokens.size(), words.size()) && words.get(count).matches(pattern(tokens.get(count)))) {
            count++;
        }
        return count;
    }

    private static String pattern(String token) {
        return switch (token) {
            case "NODE", "NAME", "VERSION" -> "\\S+";
            case "SERVICE" -> SERVICE_ID;
            case "SECONDS" -> "[0-9]{1,5}";
            case "ROUNDS" -> "[0-9]{1,3}";
            case "NUMBER" -> "[0-9]{1,12}(\\.[0-9]+)?";
            default -> token;
        };
    }

    private static String expected(List<String> words) {
        int best = FORMS.stream().mapToInt(form -> matching(form, words)).max().orElseThrow();
        if (best == 0) {
            var names = FORMS.stream()
                    .map(form -> tokens(form).getFirst())
                    .distinct()
                    .toList();
            return "unknown command; use one of " + String.join(", ", names);
        }
        if (best == 1 && words.getFirst().equals("service")) {
            return "expected a service id such as vm:100 after 'service'";
        }
        return FORMS.stream()
                .filter(form -> matching(form, words) == best)
                .collect(Collectors.joining("' or '", "expected '", "'"));
    }

    /** Parses the commands of one step. */
    static List<Command> step(String place, List<String> texts, Set<String> nodes, Set<String> services)
            throws ScenarioException {
        var commands = new ArrayList<Command>();
        for (var text : texts) {
            commands.add(parse(place, text, nodes, services));
        }
        return commands;
    }

    String word(int index) {
        return words.get(index);
    }

    Optional<String> optional(int index) {
        return index < words.size() ? Optional.of(words.get(index)) : Optional.empty();
    }

    /** Returns the number that follows a key. */
    Optional<Double> number(String key) {
        int index = words.lastIndexOf(key);
        return index < 0 ? Optional.empty() : optional(index + 1).map(Double::valueOf);
    }

    @Override
    public String toString() {
        return String.join(" ", words);
    }
}
