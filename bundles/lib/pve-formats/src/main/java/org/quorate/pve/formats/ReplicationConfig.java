package org.quorate.pve.formats;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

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

    /** The schedule of a job that has none. */
    public static final String DEFAULT_SCHEDULE = "*/15";

    private static final ValueType NODE = ValueType.matching("[A-Za-z0-9][A-Za-z0-9_.-]*", "a node name");

    /** The keys of a job. */
    public static final KeySchema KEYS = KeySchema.EMPTY
            .required(NODE, "target")
            .optional(NODE, "source")
            .optional(ValueType.CALENDAR, "schedule")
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

        /** Returns the text of the {@link CalendarEvent}. */
        public String schedule() {
            return section.properties().getOrDefault("schedule", DEFAULT_SCHEDULE);
        }

        /** Returns false if the job has {@code disable}. */
        public boolean isEnabled() {
            return !section.isSet("disable");
        }

        /** Returns the rate limit; 0 if there is none. */
        public double bytesPerSecond() {
            return values().get("rate") instanceof Number rate ? rate.doubleValue() * 1e6 : 0;
        }

        /** Returns {@code local} or {@code full} if the job is marked for removal. */
        public Optional<String> removal() {
            return Optional.ofNullable(section.properties().get("remove_job"))
                    .filter(mode -> mode.matches("local|full"));
        }

        /** Returns the keys to change when the guest is on a node. On its target, the job reverses. */
        public Map<String, String> changesOn(String owner) {
            var source = section.properties().getOrDefault("source", "");
            if (source.equals(owner) || (source.isEmpty() && target().equals(owner))) {
                return Map.of();
            }
            return target().equals(owner) ? Map.of("source", owner, "target", source) : Map.of("source", owner);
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

    /** Returns the content of the file with a new or changed job. An empty value removes a key. */
    public byte[] with(String id, Map<String, String> values) throws FormatException {
        return file.with(TYPE + ":" + id, new TreeMap<>(values)).bytes();
    }

    /** Returns the content of the file without a job. */
    public byte[] without(String id) {
        return file.without(TYPE + ":" + id).bytes();
    }

    /** Returns the {@link Digest} of the file. */
    public String digest() {
        return file.digest();
    }

    /** Returns the lines whose {@code target} or {@code source} is a valid name, but not that of a node. */
    public List<FormatProblem> unknownNodes(Set<String> nodes) {
        var problems = new ArrayList<FormatProblem>();
        for (var job : jobs()) {
            job.values().forEach((key, node) -> {
                if (key.matches("target|source") && !nodes.contains(node.toString())) {
                    problems.add(new FormatProblem(
                            FILE,
                            job.section().lineOf(key),
                            "the " + key + " of job " + job.id() + " is the unknown node '" + node + "'"));
                }
            });
        }
        return List.copyOf(problems);
    }

    /** Returns the invalid lines, in order. */
    public List<FormatProblem> problems() {
        var problems = new ArrayList<>(new SectionSchema(Map.of(TYPE, KEYS)).problems(file));
        for (var section : file.sections()) {
            section.properties().forEach((key, value) -> {
                if (!key.equals("comment") && value.contains("#")) {
                    problems.removeIf(problem -> problem.line() == section.lineOf(key));
                    problems.add(new FormatProblem(
                            FILE,
                            section.lineOf(key),
                            "the comment is read as part of " + key + "; move it to a line of its own"));
                }
            });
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
