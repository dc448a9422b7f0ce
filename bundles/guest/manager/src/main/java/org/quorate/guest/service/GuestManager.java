package org.quorate.guest.service;

import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicyOption;
import org.quorate.access.Accounts;
import org.quorate.access.Caller;
import org.quorate.events.Severity;
import org.quorate.guest.GuestActivity;
import org.quorate.guest.GuestConsole;
import org.quorate.guest.GuestException;
import org.quorate.guest.GuestException.Kind;
import org.quorate.guest.Guests;
import org.quorate.guest.archive.VolumeStreams;
import org.quorate.ha.HighAvailability;
import org.quorate.health.Finding;
import org.quorate.node.demand.Demands;
import org.quorate.node.demand.OnDemand;
import org.quorate.node.demand.Subsystem;
import org.quorate.pve.formats.GuestType;
import org.quorate.spi.guest.DiskImages;
import org.quorate.spi.health.HealthCheck;
import org.quorate.storage.BackupArchives;
import org.quorate.tasks.Tasks;
import org.quorate.threads.Supervised;
import org.quorate.tree.Author;

/** Dispatches an operator's requests, and runs the cold start. HA calls {@link LocalGuests} instead, which does not refer to HA. */
@Component(
        service = {Guests.class, HealthCheck.class, GuestManager.class},
        property = HealthCheck.NAME + "=cold-start")
@OnDemand(Subsystem.GUESTS)
public final class GuestManager implements Guests, HealthCheck {

    /** A reference would activate HA on a node that has only guests. */
    volatile Supplier<Optional<HighAvailability>> ha = Optional::empty;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policyOption = ReferencePolicyOption.GREEDY)
    volatile @Nullable Accounts accounts;

    volatile Supplier<Optional<BackupArchives>> archives = Optional::empty;

    volatile Supplier<Optional<DiskImages>> images = Optional::empty;
    volatile BackupTarget.Opener targets = BackupTarget::create;
    volatile LeftoverFiles.Deleter deleter = Files::deleteIfExists;
    private final VolumeStreams streams = new VolumeStreams(() -> images.get());
    private final GuestHost host;
    private final GuestTasks tasks;
    private final Memberships memberships;
    private final PowerRequests power;
    private final BulkRequests bulk;
    private final GuestBackup.Services backups;
    private final Journal restores;
    private @Nullable Thread coldStart;
    private volatile List<Finding> waits = List.of();

    /** Begins the cold start if it is due. */
    @Activate
    public GuestManager(
            @Reference LocalGuests local,
            @Reference Tasks tasks,
            @Reference MachineBoot boot,
            @Reference Demands demands) {
        this(local.host(), tasks, boot.record(), Thread::sleep);
        ha = () -> demands.find(HighAvailability.class);
        archives = () -> demands.find(BackupArchives.class);
        images = () -> demands.find(DiskImages.class);
        if (boot.startsGuests()) {
            recover();
            coldStart = Thread.ofVirtual()
                    .name("quorate-cold-start")
                    .start(Supervised.logged(() -> coldStartAfterImport(boot)));
        }
    }

    GuestManager(GuestHost host, Tasks tasks, BootRecord boot, BulkRequests.Pause pause) {
        this.host = host;
        this.tasks = new GuestTasks(tasks, host.reservations());
        memberships = new Memberships(host.files(), () -> Optional.ofNullable(accounts), () -> ha.get());
        power = new PowerRequests(host, memberships, this.tasks, boot);
        bulk = new BulkRequests(host, memberships, this.tasks, boot, pause);
        backups = new GuestBackup.Services(
                new BackupCleanup(host, memberships, streams, boot, new LeftoverFiles(file -> deleter.delete(file))),
                file -> targets.open(file));
        restores = new Journal(host, "restore", new Replacement.Cleanup(host));
    }

    /** Cleans up after the backups and restores of an earlier process, in the background. */
    void recover() {
        backups.recover();
        restores.recover();
    }

    private void coldStartAfterImport(MachineBoot boot) {
        try {
            boot.awaitImport();
            coldStart();
        } catch (InterruptedException _) {
            // the bundle is stopping
        }
    }

    void coldStart() {
        new ColdStart(host, bulk, findings -> waits = findings).run();
    }

    @Override
    public List<Finding> check() {
        return waits;
    }

    @Deactivate
    void close() throws InterruptedException {
        if (coldStart != null) {
            coldStart.interrupt();
        }
        backups.close();
        restores.close();
        tasks.close();
    }

    @Override
    public Optional<GuestActivity> activity(String type, long id) throws GuestException, InterruptedException {
        return host.runtime(GuestId.of(type, id).type()).activity(id);
    }

    @Override
    public Optional<Set<Long>> mayRun(String type) throws GuestException, InterruptedException {
        return Optional.of(host.mayRun(GuestType.of(type)));
    }

    @Override
    public String create(Caller caller, String type, long id, Map<String, String> parameters)
            throws GuestException, InterruptedException {
        var guest = GuestId.of(type, id);
        return Restoration.isRequested(guest, parameters)
                ? new Restoration(host, memberships, streams, restores, caller, guest, parameters).submit(tasks)
                : new Creation(host, memberships, caller, guest, parameters).submit(tasks);
    }

    @Override
    public String copy(Caller caller, String type, long id, long newId, Map<String, String> parameters)
            throws GuestException, InterruptedException {
        return new Cloning(host, memberships, caller, GuestId.of(type, id), newId, parameters).submit(tasks);
    }

    @Override
    public String convertToTemplate(Caller caller, String type, long id) throws GuestException, InterruptedException {
        return new TemplateConversion(host, memberships, GuestId.of(type, id)).submit(tasks, caller);
    }

    @Override
    public String resize(Caller caller, String type, long id, Map<String, String> parameters)
            throws GuestException, InterruptedException {
        var guest = GuestId.of(type, id);
        return tasks.run("resize", guest, caller, new Resizing(host, caller, guest, parameters)::perform);
    }

    @Override
    public String moveDisk(Caller caller, String type, long id, Map<String, String> parameters)
            throws GuestException, InterruptedException {
        var guest = GuestId.of(type, id);
        return tasks.run(guest.taskType("move"), guest, caller, new DiskMove(host, caller, guest, parameters)::perform);
    }

    @Override
    public String backUp(Caller caller, Map<String, String> parameters) throws GuestException, InterruptedException {
        return prepareBackup(caller, parameters).submit(tasks, caller);
    }

    @Override
    public String verifyBackup(Caller caller, Map<String, String> parameters)
            throws GuestException, InterruptedException {
        return new Verification(host, caller, parameters).submit(tasks, caller);
    }

    Backup prepareBackup(Caller caller, Map<String, String> parameters) throws GuestException, InterruptedException {
        return new Backup(host, backups, archives, caller, parameters);
    }

    @Override
    public String configureInTask(Caller caller, String type, long id, Map<String, String> parameters)
            throws GuestException, InterruptedException {
        return new Reconfiguration(host, caller, GuestId.of(type, id), parameters).submit(tasks);
    }

    @Override
    public void configure(Caller caller, String type, long id, Map<String, String> parameters, Consumer<String> log)
            throws GuestException, InterruptedException {
        var change = new Reconfiguration(host, caller, GuestId.of(type, id), parameters);
        try {
            GuestTasks.inNameOf(Author.current().orElse(new Author(caller.getName(), "")), change::perform, log);
        } catch (InterruptedException e) {
            throw host.reservations().cancellation(e);
        }
    }

    @Override
    public String power(Caller caller, String type, long id, String action, Map<String, String> parameters)
            throws GuestException, InterruptedException {
        return power.submit(caller, GuestId.of(type, id), action, parameters);
    }

    @Override
    public String destroy(Caller caller, String type, long id, Map<String, String> parameters)
            throws GuestException, InterruptedException {
        var guest = GuestId.of(type, id);
        var destruction = new Destruction(host, memberships, caller, guest, parameters);
        return tasks.run(guest.taskType("destroy"), guest, caller, destruction::perform);
    }

    @Override
    public void unlock(Caller caller, String type, long id) throws GuestException, InterruptedException {
        var guest = GuestId.of(type, id);
        new Privileges(caller, guest, Optional.empty(), host.files()).requireRoot("unlock a guest");
        GuestTasks.inNameOf(Author.current().orElse(new Author(caller.getName(), "")), _ -> removeLock(guest), _ -> {});
    }

    private void removeLock(GuestId guest) throws GuestException, InterruptedException {
        try (var reserved = host.reserve(guest, "unlock", GuestHost.BUSY_TIMEOUT)) {
            var lock = host.files().committed(guest).settings().get("lock");
            if (lock != null) {
                reserved.update(Map.of("lock", ""));
                host.record(guest, "unlocked", Severity.INFO, guest + " was unlocked (" + lock + ")");
            }
        }
    }

    @Override
    public String startAll(Caller caller, Map<String, String> parameters) throws GuestException {
        return bulk.startAll(caller, parameters);
    }

    @Override
    public String stopAll(Caller caller, Map<String, String> parameters) throws GuestException {
        return bulk.stopAll(caller, parameters);
    }

    @Override
    public GuestConsole console(Caller caller, String type, long id, String kind, List<String> arguments)
            throws GuestException, InterruptedException {
        var guest = GuestId.of(type, id);
        var privileges = new Privileges(caller, guest, Optional.empty(), host.files());
        if (kind.equals("terminal") || kind.equals("display")) {
            privileges.require("VM.Console");
        } else {
            privileges.requireRoot("run a program in a guest");
        }
        host.files().local(guest);
        if (host.activity(guest).isEmpty()) {
            throw new GuestException(Kind.CONFLICT, guest + " is not running; start it with " + guest.command("start"));
        }
        return host.runtime(guest.type()).console(id, kind, List.copyOf(arguments));
    }
}
