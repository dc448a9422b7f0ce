package org.quorate.guest.operations;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.quorate.access.Caller;
import org.quorate.inventory.NodeDirectory;
import org.quorate.node.mode.PassiveMode;
import org.quorate.pve.edit.ConfigFiles;
import org.quorate.pve.edit.SchemaParameters;
import org.quorate.pve.formats.FormatException;
import org.quorate.pve.formats.JobsConfig;
import org.quorate.pve.formats.Values;
import org.quorate.spi.operation.OperationException;

/** Validates and authorizes the change of a backup job. A job runs as {@code root@pam}, so its author needs the privileges for what it does. */
record BackupJobEdit(ConfigFiles files, NodeDirectory nodes) {
    private static final int MAX_COMMENT_CHARS = 512;
    private static final Set<String> EVERY_DAY = Set.of("mon", "tue", "wed", "thu", "fri", "sat", "sun");
    private static final List<String> ROOT_ONLY = List.of("dumpdir", "script", "tmpdir");

    /** Returns the keys to write for the parameters of a request. An empty value removes its key. */
    Map<String, String> changes(Map<String, String> parameters) {
        var given = new TreeMap<>(parameters);
        convertStartTime(given);
        if (given.getOrDefault("comment", "").length() > MAX_COMMENT_CHARS) {
            throw OperationException.invalid("comment", "must have at most " + MAX_COMMENT_CHARS + " characters");
        }
        var changes = new TreeMap<>(SchemaParameters.validated(JobsConfig.KEYS, given));
        if (isSet(changes, "exclude")) {
            changes.put("all", "1");
        }
        // One kind of selection replaces the others. Two kinds in one request are refused later.
        if (isSet(changes, "vmid") || isSet(changes, "pool")) {
            List.of("vmid", "pool", "all", "exclude").forEach(key -> changes.putIfAbsent(key, ""));
        } else if ("1".equals(changes.get("all"))) {
            List.of("vmid", "pool").forEach(key -> changes.putIfAbsent(key, ""));
        }
        return changes;
    }

    /** Older clients give the schedule as {@code starttime} and {@code dow}. */
    private static void convertStartTime(Map<String, String> given) {
        var time = given.getOrDefault("starttime", "");
        var days = Values.list(given.getOrDefault("dow", ""));
        given.keySet().removeAll(Set.of("starttime", "dow"));
        boolean daily = days.isEmpty() || Set.copyOf(days).equals(EVERY_DAY);
        if (!EVERY_DAY.containsAll(days) || (!daily && time.isEmpty())) {
            throw OperationException.invalid("dow", "must list days such as mon,thu, and needs starttime");
        }
        if (!time.isEmpty()) {
            if (!time.matches("[0-9]{1,2}:[0-9]{1,2}") || isSet(given, "schedule")) {
                throw OperationException.invalid("starttime", "must be HH:MM, and excludes schedule");
            }
            given.put("schedule", daily ? time : String.join(",", days) + " " + time);
        }
    }

    /** Returns the file with a new or changed job. What the request leaves as it is need not be supported or exist. */
    JobsConfig apply(Caller caller, JobsConfig config, String id, Map<String, String> changes) throws FormatException {
        var before = config.find(id);
        var old = before.map(job -> job.section().properties()).orElse(Map.of());
        var changed = new TreeMap<>(changes);
        changed.entrySet()
                .removeIf(key -> key.getValue().isEmpty() || key.getValue().equals(old.get(key.getKey())));
        var edited = config.with(id, changes);
        var job = edited.find(id).orElseThrow();
        before.ifPresent(previous -> authorize(caller, previous));
        authorize(caller, job);

        var errors = new TreeMap<String, String>();
        // With --passive, Proxmox VE runs the job, and applies all keys.
        if (!PassiveMode.isOn()) {
            JobsConfig.unappliedKeys(changed)
                    .forEach(key -> errors.put(
                            key,
                            key.matches("mailto|notification-mode")
                                    ? "is not supported; add a notification target and a matcher instead"
                                    : "is not supported; omit it"));
        }
        if (before.filter(previous -> previous.target().equals(job.target())).isEmpty()
                && !job.target().startsWith("/")
                && files.view()
                        .storages()
                        .find(job.target())
                        .filter(storage -> storage.content().contains("backup"))
                        .isEmpty()) {
            errors.put("storage", "'" + job.target() + "' is not a storage with the content type backup");
        }
        var node = changed.get("node");
        if (node != null && nodes.find(node).isEmpty()) {
            errors.put("node", "node '" + node + "' does not exist; see 'pvecm nodes'");
        }
        var pool = changed.get("pool");
        if (pool != null && !files.view().pools().byName().containsKey(pool)) {
            errors.put("pool", "pool '" + pool + "' does not exist");
        }
        // An operator must be able to disable a job that is invalid.
        job.problem()
                .filter(problem -> job.isEnabled()
                        || !before.flatMap(JobsConfig.Job::problem).orElse("").equals(problem))
                .ifPresent(problem -> {
                    var words = problem.split(" ", 2);
                    boolean namesKey = JobsConfig.KEYS.type(words[0]).isPresent();
                    errors.put(namesKey ? words[0] : "vmid", namesKey ? words[1] : problem);
                });
        if (!errors.isEmpty()) {
            throw OperationException.invalid(errors);
        }
        return edited;
    }

    static void authorize(Caller caller, JobsConfig.Job job) {
        if (caller.isRoot()) {
            return;
        }
        for (var key : ROOT_ONLY) {
            if (job.section().properties().containsKey(key)) {
                throw new OperationException(
                        OperationException.Kind.DENIED, "only root@pam may change a backup job with " + key);
            }
        }
        var path = "/storage/" + job.target();
        if (!caller.may("Datastore.Allocate", path)) {
            throw OperationException.forbidden("Datastore.Allocate on " + path);
        }
    }

    private static boolean isSet(Map<String, String> keys, String key) {
        return !keys.getOrDefault(key, "").isEmpty();
    }
}
