package org.quorate.pve.formats;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** {@code replication.cfg}: the jobs that copy a guest's volumes to another node. */
public final class ReplicationConfig {
    /** The path in the cluster file system. */
    public static final String FILE = "replication.cfg";

    /** The only section type. */
    public static final String TYPE = "local";

    /** The pattern of a job ID. */
    public static final String ID = "[1-9][0-9]{2,8}-[0-9]{1,9}";

    /** Describes {@link #ID}. */
    public static final String ID_RULE = "GUEST-NUMBER, such as 100-0";

    private static final String DAY = "(mon|tue|wed|thu|fri|sat|sun)[a-z]*";
    private static final String CALENDAR =
            "(?i)(?=.{1,128}$)(minutely|hourly|daily|weekly|monthly|yearly|annually|quarterly|semi-?annually|" + "("
                    + DAY + "((,|\\.\\.)" + DAY + ")*\\s*)?([0-9*][0-9*,./:-]*\\s*){0,2})(\\s*UTC)?";
    private static final ValueType NODE = ValueType.matching("[A-Za-z0-9][A-Za-z0-9_.-]*", "a node name");

    /** The keys of a job. */
    public static final KeySchema KEYS = KeySchema.EMPTY
            .required(NODE, "target")
            .optional(NODE, "source")
            .optional(ValueType.matching(CALENDAR, "a calendar event, such as */15 or mon..fri 22:00"), "schedule")
            .optional(ValueType.NUMBER, "rate")
            .optional(ValueType.BOOLEAN, "disable")
            .optional(ValueType.TEXT, "comment")
            .optional(ValueType.oneOf("local", "full"), "remove_job");

    /** A job whose section has a valid ID and a target. */
    public record Job(Section section) {
        /** Returns {@code GUEST-NUMBER}. */
        public String id() {
            return section.name();
        }

        /** Returns the ID of the guest. */
        public long guest() {
            return Long.parseLong(id().substring(0, id().indexOf('-')));
        }

        /** Returns the number of the job among those of its guest. */
        public long number() {
            return Long.parseLong(id().substring(id().indexOf('-') + 1));
        }

        /** Returns the node to copy to. */
        public String target() {
            return section.properties().getOrDefault("target", "");
        }

        /** Returns the keys with the types of the API. */
        public Map<String, Object> values() {
            return KEYS.typed(section.properties());
        }
    }

    private final SectionFile file;

    /** Interprets a parsed file. */
    public ReplicationConfig(SectionFile file) {
        this.file = file;
    }

    /** Parses the file, which is empty if it does not exist. */
    public static ReplicationConfig parse(byte[] content) {
        return new ReplicationConfig(SectionFile.parse(FILE, SectionSyntax.STANDARD, content));
    }

    /** Returns the jobs in file order. */
    public List<Job> jobs() {
        return file.sections().stream()
                .filter(section -> section.type().equals(TYPE) && section.name().matches(ID))
                .map(Job::new)
                .filter(job -> !job.target().isEmpty())
                .toList();
    }

    /** Returns the job with an ID. */
    public Optional<Job> find(String id) {
        return jobs().stream().filter(job -> job.id().equals(id)).findFirst();
    }

    /** Returns the first job that copies a guest to a node. Only one is allowed. */
    public Optional<Job> find(long guest, String target) {
        return jobs().stream()
                .filter(job -> job.guest() == guest && job.target().equals(target))
                .findFirst();
    }

    /** Returns the {@link Digest} of the file. */
    public String digest() {
        return file.digest();
    }

    /** Returns the invalid lines, in order. */
    public List<FormatProblem> problems() {
        var problems = new ArrayList<>(new SectionSchema(Map.of(TYPE, KEYS)).problems(file));
        for (var section : file.sections()) {
            if (!section.name().matches(ID)) {
                problems.add(new FormatProblem(
                        FILE, section.line(), "the job ID must be " + ID_RULE + "; the job is ignored"));
            }
        }
        var first = new HashMap<String, Job>();
        for (var job : jobs()) {
            var earlier = first.putIfAbsent(job.guest() + " " + job.target(), job);
            if (earlier != null) {
                problems.add(new FormatProblem(
                        FILE,
                        job.section().line(),
                        "job " + earlier.id() + " has the same guest and target; remove one"));
            }
        }
        problems.sort(Comparator.comparingInt(FormatProblem::line));
        return List.copyOf(problems);
    }
}
