package org.quorate.guest.service;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.access.Caller;
import org.quorate.events.Occurrence;
import org.quorate.events.Severity;
import org.quorate.guest.GuestException;
import org.quorate.guest.GuestException.Kind;
import org.quorate.guest.jobs.Outcomes;
import org.quorate.pve.formats.FormatException;
import org.quorate.pve.formats.NotesTemplate;
import org.quorate.pve.formats.Retention;
import org.quorate.pve.formats.StorageConfig;
import org.quorate.storage.BackupArchives;
import org.quorate.storage.StorageException;
import org.quorate.tasks.Cancellation;
import org.quorate.tree.TreeException;

/** What follows a guest's backup: protection, notes, pruning, and the record of the outcome. The constructor checks the request. */
final class BackupPolicy {
    private static final Pattern CLUSTER_NAME = Pattern.compile("(?m)^\\s*cluster_name\\s*:\\s*(\\S+)");

    private final GuestHost host;
    private final Supplier<Optional<BackupArchives>> archives;
    private final Caller caller;
    private final String target;
    private final String job;
    private final boolean remove;
    private final boolean protect;
    private final Optional<String> notes;
    private final Optional<Retention> retention;

    /** Consumes its parameters. Call this before the target is consumed. */
    BackupPolicy(GuestHost host, Supplier<Optional<BackupArchives>> archives, Caller caller, Parameters parameters)
            throws GuestException {
        this.host = host;
        this.archives = archives;
        this.caller = caller;
        var rest = parameters.rest();
        target = rest.getOrDefault("dumpdir", rest.getOrDefault("storage", StorageConfig.LOCAL));
        job = given(parameters, "job-id").orElse("");
        remove = parameters.flag("remove", true);
        protect = parameters.flag("protected", false);
        notes = given(parameters, NotesTemplate.KEY);
        var keys = new HashMap<String, String>();
        Stream.of(Retention.KEY, Retention.MAX_FILES)
                .forEach(key -> given(parameters, key).ifPresent(value -> keys.put(key, value)));
        try {
            retention = Retention.of(keys);
            NotesTemplate.TYPE.parse(NotesTemplate.KEY, notes.orElse(""));
        } catch (FormatException e) {
            throw parameters.invalid(String.valueOf(e.getMessage()));
        }
        if (rest.containsKey("dumpdir") && (protect || notes.isPresent())) {
            throw parameters.invalid("protected and notes-template need a storage, and exclude dumpdir");
        }
        if (!job.isEmpty() && !caller.isRoot()) {
            throw new GuestException(Kind.DENIED, "vzdump: only root@pam may use job-id");
        }
        if (!job.matches("[^\\s\\p{Cntrl}]{0,256}")) {
            throw parameters.invalid("job-id must have at most 256 characters, and no white space");
        }
        if (retention.filter(given -> !given.keepsAll()).isPresent()) {
            Privileges.require(caller, "/storage/" + target, "Datastore.Allocate");
        }
    }

    /** Clients send an empty value for a parameter that they do not use. */
    private static Optional<String> given(Parameters parameters, String name) {
        return parameters.text(name).filter(value -> !value.isEmpty());
    }

    /** Completes a successful backup. It fails only if the archive cannot be protected, and then prunes nothing. */
    BackupResult.Saved apply(BackupResult.Saved saved, Consumer<String> taskLog)
            throws GuestException, InterruptedException {
        var guest = saved.guest();
        Consumer<String> log = line -> taskLog.accept(guest + ": " + line);
        try {
            if (protect) {
                service().protect(caller, saved.name(), true);
                log.accept("protected the archive");
            }
        } catch (StorageException e) {
            throw guest.error(Kind.FAILED, "the archive is complete, but not protected: " + e.getMessage());
        }
        try {
            if (notes.isPresent()) {
                service().setNotes(saved.name(), NotesTemplate.expand(notes.get(), variables(guest)));
            }
        } catch (StorageException e) {
            log.accept("warning: " + e.getMessage());
        }
        try {
            if (remove && !Cancellation.isRequested() && archives.get().isPresent()) {
                service().pruneAfter(saved.name(), retention.map(Retention::toString), log);
            }
        } catch (StorageException e) {
            log.accept("warning: the backup is complete, but pruning failed: " + e.getMessage());
            host.events()
                    .accept(Occurrence.of(
                                    "backup.unpruned",
                                    Severity.WARNING,
                                    "the archives of guest " + guest.id() + " could not be pruned")
                            .withReason(String.valueOf(e.getMessage()))
                            .with("guest", guest.id())
                            .with("job", job));
        }
        return saved;
    }

    /** Records the result of a backup that an operator has started. */
    BackupResult record(BackupResult result, Consumer<String> log) throws InterruptedException {
        Optional<String> error = Optional.empty();
        if (result instanceof BackupResult.Failed failed) {
            Cancellation.check(); // The operator's stop can surface as an I/O error.
            if (!host.files()
                    .tree()
                    .has(failed.guest()
                            .type()
                            .path(host.files().node(), failed.guest().id()))) {
                return result; // The jobs of a guest run on its own node, and have not failed.
            }
            error = Optional.of(failed.reason());
        }
        try {
            new Outcomes(host.files().tree(), host.events(), InstantSource.system())
                    .manual(result.guest().id(), job, target, error);
        } catch (TreeException e) {
            log.accept(result.guest() + ": warning: the result does not count for its backup jobs: " + e.getMessage());
        }
        return result;
    }

    private Map<String, String> variables(GuestId guest) throws GuestException {
        var files = host.files();
        var cluster = CLUSTER_NAME.matcher(new String(files.bytes("corosync.conf"), UTF_8));
        var name = files.find(guest.id()).flatMap(file -> file.config().name());
        return Map.of(
                "cluster", cluster.find() ? cluster.group(1) : "standalone node",
                "guestname", name.orElse(guest.toString()),
                "node", files.node(),
                "vmid", Long.toString(guest.id()));
    }

    private BackupArchives service() throws StorageException {
        return archives.get()
                .orElseThrow(() -> new StorageException("node " + host.files().node()
                        + " has no storage service; start the bundle org.quorate.storage"));
    }
}
