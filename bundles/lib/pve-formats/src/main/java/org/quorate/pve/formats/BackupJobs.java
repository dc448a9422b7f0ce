package org.quorate.pve.formats;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The backup jobs of {@code jobs.cfg} or of the older {@code vzdump.cron}, as far as they select guests.
 *
 * @param jobs the enabled jobs
 * @param problems the invalid lines, in order
 */
public record BackupJobs(List<Job> jobs, List<FormatProblem> problems) {
    /** The path of the section file. */
    public static final String FILE = "jobs.cfg";

    /** The path of the crontab. */
    public static final String CRON_FILE = "vzdump.cron";

    private static final ValueType GUESTS = ValueType.list(ValueType.integer(100, 999_999_999));
    private static final KeySchema SELECTION = KeySchema.EMPTY
            .optional(ValueType.BOOLEAN, "all", "enabled")
            .optional(GUESTS, "vmid", "exclude")
            .optional(ValueType.STRING, "pool", "node")
            .optional(ValueType.TEXT, "comment", "notes-template")
            .open();
    private static final SectionSchema SCHEMA =
            new SectionSchema(Map.of("vzdump", SELECTION, "realm-sync", KeySchema.EMPTY.open()));

    private static final Pattern CRON_LINE =
            Pattern.compile("(?:@\\w+|\\S+\\s+\\S+\\s+\\S+\\s+\\S+\\s+\\S+)\\s+root\\s+(#?)(?:\\S*/)?vzdump(\\s.*|)");
    private static final Pattern CRON_OTHER = Pattern.compile("|#.*|\\w+\\s*=.*");
    private static final Pattern ARGUMENT = Pattern.compile("(?:'[^']*+'|\"[^\"]*+\"|\\S)++");

    /**
     * One job.
     *
     * @param line its first line, starting at 1
     */
    public record Job(int line, Map<String, String> options) {
        /** Copies the options. */
        public Job {
            options = Map.copyOf(options);
        }

        /** Returns whether the job selects a guest, given the guest's node and pool. */
        public boolean includes(long vmid, String node, Optional<String> pool) {
            return GuestSelection.of(options).includes(vmid, node, pool);
        }

        private boolean flag(String key, boolean absent) {
            return options.containsKey(key) ? Values.bool(options.get(key)).orElse(false) : absent;
        }
    }

    /** Copies the lists and drops disabled jobs. */
    public BackupJobs {
        jobs = jobs.stream().filter(job -> job.flag("enabled", true)).toList();
        problems = List.copyOf(problems);
    }

    /** Parses {@code jobs.cfg}. */
    public static BackupJobs parse(byte[] content) {
        // exclude-path is the one key that may be repeated; it does not select guests.
        var lines = new Lines(content);
        var problems = new ArrayList<FormatProblem>();
        for (int index = 0; index < lines.size(); index++) {
            if (lines.get(index).matches("\\s+exclude-path\\s.*")) {
                int number = index + 1;
                InvisibleCharacters.find(lines.get(index))
                        .ifPresent(name -> problems.add(new FormatProblem(
                                FILE,
                                number,
                                "exclude-path contains the invisible character " + name + "; remove it")));
                lines.set(index, "#");
            }
        }
        var file = SectionFile.parse(FILE, SectionSyntax.STANDARD, lines.bytes());
        problems.addAll(SCHEMA.problems(file));
        problems.sort(Comparator.comparingInt(FormatProblem::line));
        return new BackupJobs(
                file.sections().stream()
                        .filter(section -> section.type().equals("vzdump"))
                        .map(section -> new Job(section.line(), section.properties()))
                        .toList(),
                List.copyOf(problems));
    }

    /** Parses {@code vzdump.cron}. */
    public static BackupJobs parseCron(byte[] content) {
        var jobs = new ArrayList<Job>();
        var problems = new ArrayList<FormatProblem>();
        var lines = new Lines(content);
        for (int number = 1; number <= lines.size(); number++) {
            var line = lines.get(number - 1).strip();
            if (CRON_OTHER.matcher(line).matches()) {
                continue;
            }
            var command = CRON_LINE.matcher(line);
            if (!command.matches()) {
                problems.add(new FormatProblem(
                        CRON_FILE,
                        number,
                        "expected 'SCHEDULE root vzdump ARGUMENTS'; the line is ignored"
                                + InvisibleCharacters.hint(line)));
            } else if (command.group(1).isEmpty()) {
                var job = new Job(number, options(command.group(2)));
                jobs.add(job);
                new TreeMap<>(job.options())
                        .forEach((key, value) -> SELECTION
                                .problem(key, value)
                                .ifPresent(message -> problems.add(new FormatProblem(CRON_FILE, job.line(), message))));
            }
        }
        return new BackupJobs(jobs, problems);
    }

    /** Splits the arguments of {@code vzdump}. Those without an option name are guest IDs. */
    private static Map<String, String> options(String arguments) {
        var options = new HashMap<String, String>();
        var key = "vmid";
        for (var word : ARGUMENT.matcher(arguments)
                .results()
                .map(result -> result.group())
                .toList()) {
            var value = word;
            if (word.matches("--?[A-Za-z].*")) {
                var option = word.replaceFirst("^--?", "").split("=", 2);
                key = option[0];
                options.putIfAbsent(key, "");
                if (option.length == 1) {
                    continue;
                }
                value = option[1];
            }
            options.merge(
                    key, value.replaceAll("['\"]", ""), (first, next) -> first.isEmpty() ? next : first + "," + next);
            key = "vmid";
        }
        return options;
    }
}
