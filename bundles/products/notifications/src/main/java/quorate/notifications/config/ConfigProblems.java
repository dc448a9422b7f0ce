package quorate.notifications.config;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.quorate.pve.formats.FormatProblem;
import org.quorate.pve.formats.Section;
import org.quorate.pve.formats.SectionFile;

/** Finds the lines of both files that are invalid or have no effect. */
public final class ConfigProblems {
    private final NotificationConfig config;
    private final List<FormatProblem> problems = new ArrayList<>();

    private ConfigProblems(NotificationConfig config) {
        this.config = config;
    }

    /** Returns the problems, which quote no secret. */
    public static List<FormatProblem> of(NotificationConfig config) {
        var check = new ConfigProblems(config);
        check.problems.addAll(config.file().problems());
        config.file().sections().forEach(check::section);
        // The parser's message could quote a secret that has slipped onto a line of its own.
        config.secrets()
                .problems()
                .forEach(problem -> check.add(config.secrets(), problem.line(), "the line is invalid or repeated"));
        config.secrets().sections().forEach(check::privateSection);
        return check.problems;
    }

    /** Returns why a valid matcher may never deliver what its author expects. */
    public static List<String> warnings(Entry entry) {
        var warnings = new ArrayList<String>();
        if (entry.isMatcher() && !entry.isSet("disable")) {
            entry.all("match-field").forEach(rule -> Rules.unknownName(rule).ifPresent(warnings::add));
            if (entry.all("target").isEmpty()) {
                warnings.add("it has no target; add one, or disable the matcher");
            }
        }
        return warnings.stream()
                .map(warning -> "matcher " + entry.name() + ": " + warning)
                .toList();
    }

    private void section(Section section) {
        var file = config.file();
        var entry = Objects.requireNonNull(config.entries().get(section.name()));
        var errors = Schema.errors(entry);
        var effect = entry.isMatcher() ? " matches everything: " : " receives nothing from Quorate: ";
        errors.forEach((key, error) -> {
            int line = file.values(section, key).entrySet().stream()
                    .filter(value -> Schema.error(entry, key, value.getValue()).isPresent())
                    .map(Map.Entry::getKey)
                    .findFirst()
                    .orElse(section.line());
            add(file, line, entry.name() + effect + key + " " + error);
        });
        warnings(entry).forEach(warning -> add(file, section.line(), warning));
        if (!Schema.supports(entry.type())) {
            return;
        }
        section.properties().forEach((key, value) -> {
            if (Schema.keys(entry.type()).type(key).isEmpty()) {
                Schema.error(entry, key, value).ifPresent(error -> add(file, section.lineOf(key), error));
            } else if (key.equals("password") || (key.equals("secret") && value.contains("value="))) {
                add(
                        file,
                        section.lineOf(key),
                        key + " has no effect here; move it to " + NotificationConfig.PRIVATE_FILE);
            }
        });
        file.values(section, "target").forEach((line, name) -> {
            if (config.target(name).isEmpty()) {
                add(file, line, "the target '" + name + "' does not exist");
            }
        });
    }

    private void privateSection(Section section) {
        if (config.file().find(section.id()).isEmpty()) {
            add(config.secrets(), section.line(), "the section has no counterpart in " + NotificationConfig.FILE);
        } else if (Schema.supports(section.type())) {
            section.properties().keySet().stream()
                    .filter(key -> !key.equals(Schema.SECRET_KEYS.get(section.type())))
                    .forEach(key -> add(
                            config.secrets(),
                            section.lineOf(key),
                            "unknown key; smtp takes password, and webhook takes secret"));
        }
    }

    private void add(SectionFile file, int line, String message) {
        problems.add(new FormatProblem(file.path(), line, message));
    }
}
