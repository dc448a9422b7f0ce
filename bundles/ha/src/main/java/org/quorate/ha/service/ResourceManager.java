package org.quorate.ha.service;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.ConfigurationPolicy;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.metatype.annotations.AttributeDefinition;
import org.osgi.service.metatype.annotations.Designate;
import org.osgi.service.metatype.annotations.ObjectClassDefinition;
import org.quorate.config.KnownNodes;
import org.quorate.fence.Fencing;
import org.quorate.ha.HaRefusedException;
import org.quorate.ha.HaStatus;
import org.quorate.ha.HighAvailability;
import org.quorate.ha.config.HaConfigException;
import org.quorate.ha.config.ResourcesFile;
import org.quorate.ha.config.SectionText;
import org.quorate.ha.manager.Absences;
import org.quorate.ha.manager.Claim;
import org.quorate.ha.manager.Lease;
import org.quorate.ha.manager.Place;
import org.quorate.ha.manager.Request;
import org.quorate.ha.service.Documents.NodeDocument;
import org.quorate.node.FatalErrors;
import org.quorate.node.NodeIdentity;
import org.quorate.quorum.Quorum;
import org.quorate.quorum.QuorumStatus.Flag;
import org.quorate.ring.RingId;
import org.quorate.spi.ha.ResourceRuntime;
import org.quorate.status.ClusterStatus;
import org.quorate.threads.Supervised;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeError;
import org.quorate.tree.TreeException;

/**
 * Takes part: does what the plan says of this node, and makes the plan while this node is the master. It looks at all of it again after each
 * change, on one thread.
 */
@Component(name = "org.quorate.ha", configurationPolicy = ConfigurationPolicy.REQUIRE, immediate = true)
@Designate(ocd = ResourceManager.Config.class)
public final class ResourceManager implements HighAvailability {
    private static final System.Logger LOG = System.getLogger(ResourceManager.class.getName());
    private static final Path BOOT_ID = Path.of("/proc/sys/kernel/random/boot_id");

    /** For what changes with time alone. */
    private static final long PAUSE_MILLIS = 1000;

    /** As long as a change of the tree may take. */
    private static final long GOODBYE_SECONDS = 10;

    /** A process that takes 100 seconds to end is killed, and would be taken for a failure. */
    private static final long MOST_DEPARTURE_SECONDS = 75;

    private static final String VOTEQUORUM = "corosync_votequorum";

    /** Under these rules two parts of a cluster can have a quorum, so that nobody knows that it is cut off. */
    private static final Set<Flag> NOT_EXCLUSIVE = Set.of(Flag.TWO_NODE, Flag.LAST_MAN_STANDING, Flag.ALLOW_DOWNSCALE);

    /** Changes that come together are looked at together. */
    private static final long GATHERING_MILLIS = 50;

    @ObjectClassDefinition(name = "High availability")
    @interface Config {
        @AttributeDefinition(
                name = "Timeout",
                description = "Seconds that a service has to start or to stop.",
                min = "1")
        int timeout_seconds() default 60;

        @AttributeDefinition(
                name = "Monitor interval",
                description = "Seconds after which a node looks whether its services run still.",
                min = "1")
        int monitor_seconds() default 10;

        @AttributeDefinition(
                name = "Fence delay",
                description = "Seconds that a node with services may be out of reach before it is fenced.",
                min = "0")
        int fence_delay_seconds() default 20;

        @AttributeDefinition(
                name = "Fence delay at the start",
                description = "The same for a node that has not been there since this one started.",
                min = "0")
        int start_delay_seconds() default 180;

        @AttributeDefinition(
                name = "Restart delay",
                description = "The same for a node whose process was ended in order.",
                min = "0")
        int restart_delay_seconds() default 300;

        @AttributeDefinition(
                name = "Watchdog",
                description =
                        "Device that resets this machine if it is cut off and its services cannot be stopped, /dev/watchdog for instance; none if empty.")
        String watchdog() default "";

        @AttributeDefinition(
                name = "Watchdog timeout",
                description = "Seconds after which the device resets the machine, if the kernel does not tell.",
                min = "2")
        int watchdog_seconds() default 60;

        @AttributeDefinition(
                name = "Lease",
                description = "Seconds after which a node with a watchdog stops its services when it is cut off.",
                min = "5")
        int lease_seconds() default 60;
    }

    private final Quorum quorum;
    private final FatalErrors errors;
    private final Place self;
    private final HaFiles files;
    private final Master master;
    private final LocalServices local;
    private final Optional<SelfFence> selfFence;
    private final Departure departure;
    private final long departureSeconds;
    private final Runtimes runtimes = new Runtimes();
    private final TreeChanges changes;

    /** Who has something new to say after its end is not heard. */
    private final ScheduledThreadPoolExecutor worker =
            Supervised.executor(Thread.ofPlatform().name("quorate-ha").daemon().factory());

    {
        worker.setRejectedExecutionHandler(new ThreadPoolExecutor.DiscardPolicy());
    }

    private final AtomicBoolean waiting = new AtomicBoolean();
    private final Wanted wanted;

    // Of the worker.

    /** Read by who changes the tree, too: without services nobody is woken for each change. */
    private volatile boolean takesPart;

    /** In which this node has all that the others have. */
    private RingId ring = RingId.NONE;

    /** The others know that this node's process ends; whatever it said now would be taken for its return. */
    private boolean hasLeft;

    private volatile boolean hasSaidGoodbye;

    private boolean toldNotExclusive;

    /** Seconds after which nothing runs here when this node is cut off, as the others know it. */
    private long end;

    /** Takes part as soon as there is something to run, and a quorum. */
    @Activate
    public ResourceManager(
            Config config,
            @Reference ClusterTree tree,
            @Reference KnownNodes nodes,
            @Reference NodeIdentity identity,
            @Reference Quorum quorum,
            @Reference ClusterStatus members,
            @Reference Fencing fencing,
            @Reference Rings rings,
            @Reference FatalErrors errors,
            @Reference TreeChanges changes)
            throws IOException {
        this.quorum = quorum;
        this.errors = errors;
        this.self = new Place(identity.name(), Files.readString(BOOT_ID).strip());
        this.files = new HaFiles(tree);
        this.wanted = new Wanted(files);
        this.changes = changes;
        var patience = new Absences.Patience(
                Duration.ofSeconds(config.fence_delay_seconds()),
                Duration.ofSeconds(config.start_delay_seconds()),
                Duration.ofSeconds(config.restart_delay_seconds()));
        this.master = new Master(
                self.node(),
                files,
                wanted,
                nodes,
                quorum,
                members,
                new Fences(fencing, files, rings, this::lookSoon),
                patience);
        this.local = new LocalServices(
                self,
                files,
                runtimes,
                Duration.ofSeconds(config.timeout_seconds()),
                Duration.ofSeconds(config.monitor_seconds()),
                this::lookSoon);
        this.departure = new Departure(files, local);
        this.departureSeconds =
                Math.min(config.timeout_seconds() + LocalServices.BEGINNING_SECONDS, MOST_DEPARTURE_SECONDS);
        var lease = new Lease(
                Duration.ofSeconds(config.lease_seconds()),
                Duration.ofSeconds(config.timeout_seconds()),
                Duration.ofSeconds(config.watchdog_seconds()));
        this.selfFence = Optional.of(config.watchdog())
                .filter(device -> !device.isBlank())
                .map(device -> new SelfFence(Path.of(device), lease, files, local, this::refused));
        changes.tell(() -> {
            if (takesPart) {
                lookSoon();
            }
        });
        worker.scheduleWithFixedDelay(this::look, 0, PAUSE_MILLIS, TimeUnit.MILLISECONDS);
    }

    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    void addRuntime(ResourceRuntime runtime, Map<String, ?> properties) {
        runtimes.add(runtime, properties);
    }

    void removeRuntime(ResourceRuntime runtime) {
        runtimes.remove(runtime);
    }

    /** What runs goes on, unless the machine is switched off; the others are told that this was no failure. */
    @Deactivate
    void close() {
        if (departure.isDue()) {
            departure.begin();
            lookSoon();
            departure.await(departureSeconds);
        }
        changes.tellNobody();
        worker.execute(this::sayGoodbye);
        worker.shutdown();
        try {
            worker.awaitTermination(GOODBYE_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        worker.shutdownNow();
        selfFence.ifPresent(fence -> fence.close(hasSaidGoodbye));
    }

    private void sayGoodbye() {
        hasLeft = true;
        if (takesPart && quorum.status().quorate()) {
            try {
                end = 0;
                files.write(self.node(), said(false));
                hasSaidGoodbye = true;
            } catch (TreeException e) {
                LOG.log(Level.WARNING, "ha: the others take the end of this node for a failure: {0}", e.getMessage());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private void lookSoon() {
        if (waiting.compareAndSet(false, true)) {
            worker.schedule(this::look, GATHERING_MILLIS, TimeUnit.MILLISECONDS);
        }
    }

    private void look() {
        waiting.set(false);
        try {
            var count = quorum.status();
            if (!count.quorate()) {
                ring = RingId.NONE;
                master.pause();
                departure.followAlone();
            } else if (!hasLeft && files.areUsed()) {
                if (selfFence.filter(SelfFence::isOver).isPresent()) {
                    ring = RingId.NONE; // its services were stopped, or are now
                }
                enter(count.ring());
                if (departure.hasBegun()) {
                    departure.follow();
                    speak();
                    takesPart = true;
                } else {
                    follow();
                }
            }
        } catch (TreeException e) {
            // It is being exchanged, or the quorum just went: then what is read here may be known to nobody else.
            if (e.error() == TreeError.EBUSY || e.error() == TreeError.EACCES) {
                ring = RingId.NONE;
            }
            refused(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException | AssertionError e) { // the next look may succeed
            LOG.log(Level.ERROR, "ha: a defect, report it: " + e, e);
        }
    }

    /** A node that cannot write keeps its place among the others, and does nothing there. */
    private void refused(TreeException e) {
        if (e.error() == TreeError.EIO) {
            errors.stopNode(
                    "ha: this node cannot write to its disk, and others can only take over what it does when it is gone; mend that, and start it again",
                    1);
        }
        LOG.log(Level.DEBUG, "ha: tries again: {0}", e.getMessage());
    }

    /** Others may have gone on without this node: first it gets what they have, and then it says that it lives. */
    private void enter(RingId next) throws TreeException, InterruptedException {
        if (!next.equals(ring)) {
            long began = System.nanoTime();
            files.catchUp();
            selfFence.ifPresent(fence -> fence.heard(began));
            takesPart = false;
            ring = next;
        }
    }

    private void follow() throws TreeException, InterruptedException {
        wanted.read();
        var resources = wanted.resources();
        var plan = files.plan();
        var claims = files.claims();
        if (resources.isEmpty()
                && claims.isEmpty()
                && plan.services().isEmpty()
                && selfFence.filter(SelfFence::mayRun).isEmpty()) {
            return;
        }
        if (!takesPart) {
            beginAnew(claims);
            lookSoon(); // with what has changed
            return;
        }
        end = promise(claims);
        local.follow(plan, resources, claims);
        speak();
        if (end == 0) {
            selfFence.ifPresent(SelfFence::stop);
        }
        master.follow(plan, claims);
    }

    private void speak() throws TreeException, InterruptedException {
        if (!files.node(self.node()).equals(Optional.of(said(true)))) {
            files.write(self.node(), said(true));
        }
    }

    private long promise(Map<String, List<Claim>> claims) throws TreeException, InterruptedException {
        boolean runs = claims.values().stream().flatMap(List::stream).anyMatch(claim -> claim.isOf(self));
        if (selfFence.isEmpty() || !runs) {
            return 0;
        }
        var count = quorum.status();
        boolean exclusive = count.provider().equals(VOTEQUORUM) && Collections.disjoint(count.flags(), NOT_EXCLUSIVE);
        if (!exclusive && !toldNotExclusive) {
            LOG.log(
                    Level.WARNING,
                    "ha: the watchdog is not used, as two parts of this cluster can have a quorum by its rules: {0}",
                    count.flags());
        }
        toldNotExclusive = !exclusive;
        return exclusive ? selfFence.get().start() : 0;
    }

    private NodeDocument said(boolean active) {
        return new NodeDocument(
                active, wanted.isKnown() && !departure.hasBegun(), self.boot(), end, local.reports(), local.answers());
    }

    /** What this machine ran before it booted is over. It speaks first: who has no claims any more is asked whether it runs something. */
    private void beginAnew(Map<String, List<Claim>> claims) throws TreeException, InterruptedException {
        files.write(self.node(), said(true));
        for (var service : claims.entrySet()) {
            for (var claim : service.getValue()) {
                if (claim.node().equals(self.node()) && !claim.isOf(self)) {
                    files.release(service.getKey(), new Place(claim.node(), claim.boot()));
                }
            }
        }
        takesPart = true;
    }

    @Override
    public HaStatus status() {
        return master.status();
    }

    @Override
    public SortedMap<String, SortedMap<String, String>> configuration() {
        return ResourcesFile.written(files.resourcesText());
    }

    @Override
    public void configure(String service, Map<String, String> values, boolean isNew)
            throws HaRefusedException, InterruptedException {
        edit(service, !isNew, text -> text.put(service, values));
    }

    @Override
    public void remove(String service) throws HaRefusedException, InterruptedException {
        edit(service, true, text -> text.remove(service));
    }

    private interface Edit {
        void of(SectionText text) throws HaConfigException;
    }

    private void edit(String service, boolean isThere, Edit change) throws HaRefusedException, InterruptedException {
        try (var _ = files.lock()) {
            if (ResourcesFile.parse(files.resourcesText()).containsKey(service) != isThere) {
                throw new HaRefusedException(
                        isThere ? "there is no service " + service : service + " is there already");
            }
            var text = new SectionText(files.resourcesText());
            change.of(text);
            ResourcesFile.parse(text.toString());
            files.writeResources(text.toString());
        } catch (HaConfigException e) {
            throw new HaRefusedException("ha/resources.cfg: " + e.getMessage());
        } catch (TreeException e) {
            throw new HaRefusedException("ha/resources.cfg cannot be changed: " + e.getMessage());
        }
    }

    @Override
    public void relocate(String service, String node) throws HaRefusedException, InterruptedException {
        ask(new Request.Relocate(service, node));
    }

    @Override
    public void maintenance(String node, boolean begins) throws HaRefusedException, InterruptedException {
        ask(new Request.Maintenance(node, begins));
    }

    private void ask(Request request) throws HaRefusedException, InterruptedException {
        master.check(request);
        try {
            files.ask(request, self.node());
        } catch (TreeException e) {
            throw new HaRefusedException("the master cannot be asked: " + e.getMessage());
        }
    }
}
