package org.quorate.group.host;

import java.lang.System.Logger.Level;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.quorate.config.ActiveConfiguration;
import org.quorate.config.ClusterConfig;
import org.quorate.config.ConfigurationException;
import org.quorate.config.DeclaredTransports;
import org.quorate.config.LocalAddresses;
import org.quorate.config.catchup.LocalFile;
import org.quorate.config.catchup.Offer;
import org.quorate.config.catchup.OfferListener;
import org.quorate.config.catchup.Replies;
import org.quorate.config.ring.RingExit;
import org.quorate.group.identity.CloneGuard;
import org.quorate.node.FatalErrors;
import org.quorate.node.NodeHome;
import org.quorate.node.NodeProcess;
import org.quorate.node.mode.PassiveMode;
import org.quorate.quorum.QuorumListener;
import org.quorate.quorum.QuorumStatus;
import org.quorate.threads.Supervised;

/**
 * Offers this node's {@code corosync.conf} to the nodes outside its ring, and restarts this node with a newer one if it is outdated itself.
 * A quorate node accepts no offer, because it receives changes through the cluster file system.
 */
@Component(service = {CatchUp.class, QuorumListener.class})
public final class CatchUp implements QuorumListener {
    private static final System.Logger LOG = System.getLogger(CatchUp.class.getName());
    private static final Duration ROUND = Duration.ofSeconds(2);

    /** A quorate node calls the absent ones in every fifth round. */
    private static final int QUORATE_ROUNDS = 5;

    /** An offer counts for longer than a quorate node takes to repeat it. */
    private static final int VALID_ROUNDS = 8;

    /** After a partition, the ring has this long to merge and to deliver the file without a restart. */
    private static final int GRACE_ROUNDS = 3;

    /** The attempts of a node that has had to leave the ring. */
    private static final int LAST_ATTEMPTS = 3;

    private record Received(Offer offer, long round) {}

    private final ActiveConfiguration configuration;
    private final NodeHome home;
    private final NodeProcess process;
    private final FatalErrors errors;
    private final CloneGuard clones;
    private final LocalFile file;
    private final OfferListener listener;
    private final Map<String, Received> received = new ConcurrentHashMap<>();
    private final ScheduledExecutorService worker =
            Supervised.executor(Thread.ofVirtual().name("quorate-catch-up").factory());
    private volatile boolean quorate;
    private volatile Set<String> members = Set.of();
    private volatile long round;

    /** The configuration in use, apart from a trial, which must not spread. */
    private ClusterConfig confirmed;

    // Of the worker.
    private int outdatedRounds;

    /** Includes the links' former addresses, at which a node that has missed a move calls. */
    private final Set<InetAddress> linkAddresses = new HashSet<>();

    private String lastRefusal = "";

    /** Listens at once, so that the file is available before this node joins a ring. */
    @Activate
    public CatchUp(
            @Reference ActiveConfiguration configuration,
            @Reference(target = "(" + NodeHome.ENGINE + "=totem)") NodeHome home,
            @Reference NodeProcess process,
            @Reference FatalErrors errors,
            @Reference CloneGuard clones) {
        this.clones = clones;
        this.configuration = configuration;
        this.home = home;
        this.process = process;
        this.errors = errors;
        confirmed = configuration.cluster();
        file = new LocalFile(home.configFile(), home.name());
        listener = new OfferListener(() -> file.key(confirmed()), this::ownOffer, this::remember);
        listen();
        var _ = worker.scheduleWithFixedDelay(
                this::runRound, ROUND.toMillis(), ROUND.toMillis(), TimeUnit.MILLISECONDS);
    }

    @Deactivate
    void close() {
        worker.shutdownNow();
        listener.close();
    }

    @Override
    public void quorumChanged(QuorumStatus status) {
        members = status.nodes().stream().map(QuorumStatus.Node::name).collect(Collectors.toUnmodifiableSet());
        quorate = status.quorate();
    }

    private synchronized ClusterConfig confirmed() {
        var present = configuration.cluster();
        // The second read excludes a trial that has ended between the first two.
        if (!configuration.isOnTrial() && present.equals(configuration.cluster())) {
            confirmed = present;
        }
        return confirmed;
    }

    private String self() {
        return configuration.members().local().name();
    }

    private Offer ownOffer() {
        var own = confirmed();
        return new Offer(self(), quorate, own.configVersion(), own.document().text());
    }

    private void remember(Offer offer) {
        received.put(offer.node(), new Received(offer, round));
    }

    /** An isolated node listens on the whole machine, because the cluster may have moved to another of its networks. */
    private void listen() {
        var addresses = new ArrayList<InetAddress>();
        file.key(confirmed()).ifPresent(key -> {
            key.clear();
            configuration.members().local().addresses().values().stream()
                    .map(InetSocketAddress::getAddress)
                    .forEach(linkAddresses::add);
            addresses.addAll(linkAddresses);
            if (round > GRACE_ROUNDS
                    && !quorate
                    && members.size() <= 1
                    && addresses.stream().noneMatch(InetAddress::isLoopbackAddress)) {
                LocalAddresses.system().interfaces().stream()
                        .map(LocalAddresses.InterfaceAddress::address)
                        .filter(address -> !address.isLoopbackAddress() && !address.isLinkLocalAddress())
                        .forEach(addresses::add);
            }
        });
        listener.listenOn(addresses);
    }

    private Replies call(Set<String> except) throws InterruptedException {
        var own = confirmed();
        var key = file.key(own).orElse(null);
        if (key == null) {
            return new Replies(List.of(), Map.of("this node", "it has no cluster key"));
        }
        try {
            var others = own.nodes().stream()
                    .filter(node -> !except.contains(node.name()))
                    .toList();
            return Replies.collect(others, key, ownOffer(), _ -> false);
        } finally {
            key.clear();
        }
    }

    private void runRound() {
        if (!clones.isAdmitted()) {
            listener.listenOn(List.of());
            return; // each packet of a clone would divert the original's traffic
        }
        long current = round + 1;
        round = current;
        listen();
        try {
            if (!quorate) {
                call(Set.of(self())).offers().forEach(this::remember);
            } else if (current % QUORATE_ROUNDS == 0) {
                call(members);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return;
        }
        received.values().removeIf(entry -> quorate || current - entry.round() > VALID_ROUNDS);
        var offers = received.values().stream().map(Received::offer).toList();
        outdatedRounds = Offer.choose(confirmed(), offers).isPresent() ? outdatedRounds + 1 : 0;
        if (outdatedRounds >= GRACE_ROUNDS && !quorate) {
            follow(offers);
        }
    }

    /** Restarts or stops this node as the offers demand, and returns whether it did. */
    private boolean follow(List<Offer> offers) {
        var own = confirmed();
        var newer = Offer.choose(own, offers).orElse(null);
        if (newer == null) {
            return false;
        }
        if (Offer.confirmRemoval(own, self(), offers)) {
            worker.shutdown();
            RingExit.leaveOrStop(
                    errors,
                    configuration.members().removal(newer.source(), newer.version())
                            + (PassiveMode.isBelowProxmox() ? "" : " with --force"),
                    2);
            return true;
        }
        try {
            file.install(own, newer, DeclaredTransports.NONE.withDirectory(home.deploy()));
        } catch (ConfigurationException e) {
            var refusal = newer.removes(own, self())
                    ? newer.source()
                            + " does not list this node, which exits when the quorate nodes confirm its removal"
                    : e.problems().getFirst().toString();
            if (!refusal.equals(lastRefusal)) {
                LOG.log(Level.ERROR, "{0} is outdated, but {1} cannot be used: {2}", file.path(), newer, refusal);
            }
            lastRefusal = refusal;
            return false;
        }
        restart("fetched " + newer);
        return true;
    }

    private void restart(String reason) {
        LOG.log(Level.WARNING, "{0} was outdated; {1}, and restarting the node", file.path(), reason);
        worker.shutdown();
        process.startAgain();
    }

    /**
     * Restarts this node with a newer file, or stops it if there is none. Returns at once.
     *
     * @param needed the unsigned version of the ring that this node has had to leave
     */
    void leftAsOutdated(long needed) {
        if (!worker.isShutdown()) {
            worker.execute(() -> {
                try {
                    fetchOrStop(needed);
                } catch (InterruptedException _) {
                    Thread.currentThread().interrupt();
                }
            });
        }
    }

    private void fetchOrStop(long needed) throws InterruptedException {
        quorate = false;
        for (int attempt = 1; ; attempt++) {
            var replies = call(Set.of(self()));
            if (follow(replies.offers())) {
                return;
            }
            if (file.hasVersion(needed)) {
                restart("the file has been replaced meanwhile");
                return;
            }
            if (attempt == LAST_ATTEMPTS) {
                RingExit.leaveOrStop(
                        errors,
                        "totem.config_version of this node is lower than that of the cluster, and version "
                                + Long.toUnsignedString(needed) + " cannot be fetched (" + reasons(replies)
                                + "); copy corosync.conf from a running node, then start again",
                        1);
                return;
            }
            Thread.sleep(ROUND.dividedBy(2));
        }
    }

    private String reasons(Replies replies) {
        return !lastRefusal.isEmpty()
                ? lastRefusal
                : replies.failures().entrySet().stream()
                                .map(failure -> failure.getKey() + ": " + failure.getValue() + "; ")
                                .collect(Collectors.joining())
                        + "that needs the cluster key, and a member with Quorate 0.3.0 or later on TCP port "
                        + OfferListener.PORT;
    }
}
