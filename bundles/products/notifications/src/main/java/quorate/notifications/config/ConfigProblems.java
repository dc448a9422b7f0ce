package quorate.notifications.config;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.quorate.pve.formats.FormatProblem;
import org.quorate.pve.formats.InvisibleCharacters;
import org.quorate.pve.formats.Section;
import org.quorate.pve.formats.SectionFile;

/** Finds the lines of both files that are invalid or have no effect. */
public final class ConfigProblems {
    /** The values of these keys are secrets, or templates that can name one. */
    private static final Set<String> JOINT_KEYS = Set.of("url", "header", "body", "secret", "password");

    private static final Set<String> FREE_TEXT_KEYS = Set.of("author", "comment");

    private final NotificationConfig config;
    private final List<FormatProblem> problems = new ArrayList<>();

    /** The subset of the problems that depends on both files. */
    private final Set<FormatProblem> joint = new HashSet<>();

    private ConfigProblems(NotificationConfig config) {
        this.config = config;
        problems.addAll(config.file().problems());
        config.file().sections().forEach(this::section);
        var privateLines = new String(config.secrets().bytes(), UTF_8)
                .replaceFirst("^\uFEFF", "")
                .lines()
                .toList();
        // The parser's message could quote a secret that has slipped onto a line of its own.
        config.secrets()
                .problems()
                .forEach(problem -> add(
                        config.secrets(),
                        problem.line(),
                        "the line is invalid or repeated"
                                + InvisibleCharacters.hint(privateLines.get(problem.line() - 1))));
        config.secrets().sections().forEach(this::privateSection);
    }

    /** Returns the problems, which quote no secret. */
    public static List<FormatProblem> of(NotificationConfig config) {
        return new ConfigProblems(config).problems;
    }

    /** Returns the problems that one of the two files has, whatever the other contains. */
    public static List<FormatProblem> inFile(String path, byte[] content) {
        var check = new ConfigProblems(
                path.equals(NotificationConfig.FILE)
                        ? NotificationConfig.parse(content, new byte[0])
                        : NotificationConfig.parse(new byte[0], content));
        return check.problems.stream()
                .filter(problem -> !check.joint.contains(problem))
                .toList();
    }

    /** Returns the problems that {@link #inFile} omits. */
    public static List<FormatProblem> betweenFiles(NotificationConfig config) {
        var check = new ConfigProblems(config);
        return check.problems.stream().filter(check.joint::contains).toList();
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
            var problem = add(file, line, entry.name() + effect + key + " " + error);
            if (JOINT_KEYS.contains(key)) {
                joint.add(problem);
            }
        });
        invisibleCharacters(file, section);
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

    /** Such a character makes a name, a rule or a password differ from what an editor shows. */
    private void invisibleCharacters(SectionFile file, Section section) {
        InvisibleCharacters.find(section.name())
                .ifPresent(name ->
                        add(file, section.line(), "the name contains the invisible character " + name + "; remove it"));
        section.properties().keySet().stream()
                .filter(key -> !FREE_TEXT_KEYS.contains(key))
                .forEach(key -> file.values(section, key)
                        .forEach((line, value) -> InvisibleCharacters.find(value)
                                .filter(name -> !isReported(file, line, name))
                                .ifPresent(name -> add(
                                        file,
                                        line,
                                        "the value contains the invisible character " + name + "; remove it"))));
    }

    private boolean isReported(SectionFile file, int line, String character) {
        return problems.stream()
                .anyMatch(problem -> problem.file().equals(file.path())
                        && problem.line() == line
                        && problem.message().contains(character));
    }

    private void privateSection(Section section) {
        invisibleCharacters(config.secrets(), section);
        if (config.file().find(section.id()).isEmpty()) {
            joint.add(add(
                    config.secrets(), section.line(), "the section has no counterpart in " + NotificationConfig.FILE));
        }
        if (Schema.supports(section.type())) {
            section.properties().keySet().stream()
                    .filter(key -> !key.equals(Schema.SECRET_KEYS.get(section.type())))
                    .forEach(key -> add(
                            config.secrets(),
                            section.lineOf(key),
                            "unknown key; smtp takes password, and webhook takes secret"));
        }
    }

    private FormatProblem add(SectionFile file, int line, String message) {
        var problem = new FormatProblem(file.path(), line, message);
        problems.add(problem);
        return problem;
    }
}
