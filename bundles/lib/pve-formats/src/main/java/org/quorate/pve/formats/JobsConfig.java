package org.quorate.pve.formats;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The backup jobs of {@code jobs.cfg}, with all their keys. An edit keeps the sections of other types. */
public final class JobsConfig {
    /** The path in the cluster file system. */
    public static final String FILE = BackupJobs.FILE;

    /** The section type of a backup job. */
    public static final String TYPE = "vzdump";

    private static final String EXCLUDE_PATH = "exclude-path";
    private static final ValueType GUESTS = ValueType.list(ValueType.integer(100, 999_999_999));

    /** The keys that are parameters of each guest's backup. */
    private static final KeySchema PARAMETERS = KeySchema.EMPTY
            .optional(ValueType.matching(StorageConfig.ID, "a storage ID"), "storage")
            .optional(ValueType.matching("/.*", "an absolute path"), "dumpdir", "tmpdir")
            .optional(ValueType.oneOf("snapshot", "suspend", "stop"), "mode")
            .optional(ValueType.oneOf("0", "1", "gzip", "lzo", "zstd"), "compress")
            .optional(ValueType.INTEGER, "bwlimit", "stopwait", Retention.MAX_FILES)
            .optional(Retention.TYPE, Retention.KEY)
            .optional(ValueType.BOOLEAN, "remove", "protected")
            .optional(NotesTemplate.TYPE, NotesTemplate.KEY);

    private static final KeySchema APPLIED = PARAMETERS
            .optional(ValueType.CALENDAR, "schedule")
            .optional(ValueType.BOOLEAN, "enabled", "repeat-missed", "all")
            .optional(GUESTS, "vmid", "exclude")
            .optional(ValueType.STRING, "pool", "node")
            .optional(ValueType.TEXT, "comment");

    /** The keys of a job, including those that only Proxmox VE applies. */
    public static final KeySchema KEYS = APPLIED.optional(ValueType.INTEGER, "ionice", "lockwait", "pigz", "zstd")
            .optional(ValueType.BOOLEAN, "quiet", "stdexcludes", "stop")
            .optional(ValueType.STRING, EXCLUDE_PATH, "mailto", "script")
            .optional(ValueType.oneOf("always", "failure"), "mailnotification")
            .optional(ValueType.oneOf("auto", "legacy-sendmail", "notification-system"), "notification-mode")
            .optional(ValueType.oneOf("legacy", "data", "metadata"), "pbs-change-detection-mode")
            .optional(
                    ValueType.properties(
                            "enabled",
                            KeySchema.EMPTY
                                    .optional(ValueType.BOOLEAN, "enabled")
                                    .optional(ValueType.STRING, "storage")),
                    "fleecing")
            .optional(
                    ValueType.properties(
                            "", KeySchema.EMPTY.optional(ValueType.INTEGER, "max-workers", "pbs-entries-max")),
                    "performance");

    /** The values of the keys that only Proxmox VE applies which ask for nothing else than Quorate does. */
    private static final Set<String> NEUTRAL = Set.of(
            "fleecing 0",
            "fleecing enabled=0",
            "ionice 7",
            "lockwait 180",
            "mailnotification always",
            "mailnotification failure",
            "notification-mode auto",
            "notification-mode notification-system",
            "pigz 0",
            "quiet 0",
            "quiet 1",
            "stdexcludes 0",
            "stdexcludes 1",
            "stop 0",
            "zstd 1");

    /** A section of the type {@value #TYPE}. */
    public record Job(Section section) {
        /** Returns the name of the section. */
        public String id() {
            return section.name();
        }

        /** Returns whether the schedule applies. */
        public boolean isEnabled() {
            return !section.properties().containsKey("enabled") || section.isSet("enabled");
        }

        /** Returns the text of the {@link CalendarEvent}; empty if the job has none. */
        public String schedule() {
            return section.properties().getOrDefault("schedule", "");
        }

        /** Returns the guests of the job. */
        public GuestSelection selection() {
            return GuestSelection.of(section.properties());
        }

        /** Returns the directory or storage ID that receives the archives. */
        public String target() {
            var keys = section.properties();
            return keys.getOrDefault("dumpdir", keys.getOrDefault("storage", StorageConfig.LOCAL));
        }

        /** Returns the parameters for {@code vzdump}, without the selection. An unknown key may be a misspelled retention, and disables pruning. */
        public Map<String, String> parameters() {
            var parameters = new TreeMap<>(section.properties());
            parameters.keySet().retainAll(PARAMETERS.keys());
            if (!KEYS.keys().containsAll(section.properties().keySet())) {
                parameters.put("remove", "0");
            }
            return parameters;
        }

        /** Returns the keys that Quorate does not apply, in file order. */
        public List<String> unappliedKeys() {
            return JobsConfig.unappliedKeys(section.properties());
        }

        /** Describes why the job cannot run: an invalid value, a missing key, or keys that exclude each other. */
        public Optional<String> problem() {
            var keys = section.properties();
            var invalid = keys.entrySet().stream()
                    .filter(key -> APPLIED.type(key.getKey()).isPresent())
                    .flatMap(key -> invalid(key.getKey(), key.getValue()).stream())
                    .findFirst();
            if (invalid.isPresent()) {
                return invalid;
            }
            if (schedule().isEmpty()) {
                return Optional.of("schedule is required");
            }
            if (Stream.of(selection().all(), keys.containsKey("pool"), keys.containsKey("vmid"))
                            .filter(Boolean::booleanValue)
                            .count()
                    != 1) {
                return Optional.of("select the guests with exactly one of vmid, pool, and all or exclude");
            }
            return keys.containsKey("dumpdir")
                    ? Stream.of("storage", "protected", NotesTemplate.KEY)
                            .filter(key -> key.equals("protected") ? section.isSet(key) : keys.containsKey(key))
                            .map(key -> "dumpdir excludes " + key)
                            .findFirst()
                    : Optional.empty();
        }

        private static Optional<String> invalid(String key, String value) {
            try {
                APPLIED.parse(key, value);
                return Optional.empty();
            } catch (FormatException e) {
                return Optional.of(String.valueOf(e.getMessage()));
            }
        }
    }

    private final SectionFile file;

    private JobsConfig(SectionFile file) {
        this.file = file;
    }

    /** Parses the file, which is empty if it does not exist. */
    public static JobsConfig parse(byte[] content) {
        return new JobsConfig(SectionFile.parse(FILE, SectionSyntax.STANDARD, Set.of(EXCLUDE_PATH), content));
    }

    /** Returns those of the keys that are unknown, or that only Proxmox VE applies and that have a value which makes a difference. */
    public static List<String> unappliedKeys(Map<String, String> keys) {
        return keys.entrySet().stream()
                .filter(key -> APPLIED.type(key.getKey()).isEmpty())
                .filter(key -> !NEUTRAL.contains(key.getKey() + " " + key.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Returns the backup jobs in file order. */
    public List<Job> jobs() {
        return file.sections().stream()
                .filter(section -> section.type().equals(TYPE))
                .map(Job::new)
                .toList();
    }

    /** Returns the backup job with an ID. */
    public Optional<Job> find(String id) {
        return file.find(TYPE + ":" + id).map(Job::new);
    }

    /** Returns the keys of a job with the types of the API. */
    public Map<String, Object> values(Job job) {
        var values = new LinkedHashMap<>(KEYS.typed(job.section().properties()));
        values.computeIfPresent(
                EXCLUDE_PATH,
                (key, _) -> List.copyOf(file.values(job.section(), key).values()));
        values.put("enabled", job.isEnabled() ? 1L : 0L);
        return values;
    }

    /** Returns a copy with a new or changed job. An empty value removes a key. Commas separate the values of {@code exclude-path}. */
    public JobsConfig with(String id, Map<String, String> values) throws FormatException {
        var section = TYPE + ":" + id;
        var edited = file.with(section, new TreeMap<>(values));
        return new JobsConfig(
                values.containsKey(EXCLUDE_PATH)
                        ? edited.withValues(
                                section,
                                EXCLUDE_PATH,
                                List.of(values.get(EXCLUDE_PATH).split(",", -1)))
                        : edited);
    }

    /** Returns a copy without a job. */
    public JobsConfig without(String id) {
        return new JobsConfig(file.without(TYPE + ":" + id));
    }

    /** Returns a copy in which no job lists a guest. A job whose {@code vmid} has no other guest is removed. */
    public JobsConfig withoutGuest(long vmid) throws FormatException {
        var config = this;
        for (var job : jobs()) {
            var key = job.selection().all() ? "exclude" : "vmid";
            var others = new ArrayList<>(job.section().list(key));
            if (!others.removeIf(Long.toString(vmid)::equals)) {
                continue;
            }
            if (key.equals("exclude")) {
                config = config.with(job.id(), Map.of("all", "1", key, String.join(",", others)));
            } else {
                config = others.isEmpty()
                        ? config.without(job.id())
                        : config.with(job.id(), Map.of(key, String.join(",", others)));
            }
        }
        return config;
    }

    /** Returns the content of the file. */
    public byte[] bytes() {
        return file.bytes();
    }

    /** Returns the {@link Digest} of the file. */
    public String digest() {
        return file.digest();
    }
}
