package org.quorate.group.identity;

import java.net.InetSocketAddress;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.quorate.config.ActiveConfiguration;
import org.quorate.config.AuthKey;
import org.quorate.config.ConfigurationException;
import org.quorate.node.NodeHome;
import org.quorate.quorum.QuorumListener;
import org.quorate.quorum.QuorumStatus;
import org.quorate.ring.DuplicateNode;
import org.quorate.threads.Supervised;
import org.quorate.totem.identity.Claim;
import org.quorate.totem.identity.Claim.Standing;
import org.quorate.totem.identity.Identity;

/** Decides whether this machine may use the node's addresses. It has a thread of its own, so that it answers while the ring is busy. */
@Component(service = {CloneGuard.class, QuorumListener.class})
public final class CloneGuard implements QuorumListener {
    /** The thread notices a new configuration, a new ring and its own end within this time. */
    private static final long MAX_WAIT_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    /** The decision about this process. It only ever changes to a later constant. */
    public enum Verdict {
        PENDING,
        ADMITTED,
        STOOD_DOWN
    }

    private final NodeHome home;
    private final Rivals rivals = new Rivals();
    private volatile ClaimChannel.Settings settings =
            new ClaimChannel.Settings(new ClaimCodec(0, "", new byte[0]), List.of());
    private volatile String name = "";
    private volatile Verdict verdict = Verdict.PENDING;
    private volatile boolean established;
    private volatile boolean closed;
    private @Nullable Consumer<Verdict> listener;
    private boolean started;

    /** Creates the component, which starts no thread for links on the loopback interface. */
    @Activate
    public CloneGuard(@Reference(target = "(" + NodeHome.ENGINE + "=totem)") NodeHome home) {
        this.home = home;
    }

    /** Called with the configuration, and again after each reload. */
    @Reference(updated = "configure")
    synchronized void configure(ActiveConfiguration configuration) {
        var local = configuration.members().local();
        var cluster = configuration.cluster();
        List<InetSocketAddress> addresses =
                "no".equals(cluster.totem().options().get("clone_detection"))
                        ? List.of()
                        : local.addresses().values().stream()
                                .filter(address -> !address.getAddress().isLoopbackAddress())
                                .toList();
        try {
            var key = AuthKey.read(cluster, home.configFile());
            var bytes = key.map(AuthKey::bytes).orElse(new byte[0]);
            settings =
                    new ClaimChannel.Settings(new ClaimCodec(local.nodeId(), cluster.clusterName(), bytes), addresses);
            name = local.name();
            Arrays.fill(bytes, (byte) 0);
            key.ifPresent(AuthKey::clear);
        } catch (ConfigurationException _) {
            // The ring reports that, and keeps its previous settings too.
        }
        if (settings.addresses().isEmpty() && !started) {
            decide(Verdict.ADMITTED);
        } else if (!started) {
            started = true;
            Thread.ofPlatform().daemon().name("quorate-identity").start(Supervised.vital(this::run));
        }
    }

    @Deactivate
    void close() {
        closed = true;
    }

    /** Reports the verdict and its changes to one listener, or to none. The listener must not block. */
    public synchronized void reportTo(@Nullable Consumer<Verdict> next) {
        listener = next;
        if (next != null) {
            next.accept(verdict);
        }
    }

    /** Returns whether this machine may send from the node's addresses. */
    public boolean isAdmitted() {
        return verdict == Verdict.ADMITTED;
    }

    /** Returns the other machine with this node's identity, if there is one. */
    public Optional<DuplicateNode> duplicate() {
        return rivals.duplicate();
    }

    @Override
    public void quorumChanged(QuorumStatus status) {
        if (status.quorate() || status.nodes().size() > 1) {
            established = true;
        }
    }

    private synchronized void decide(Verdict next) {
        if (next.compareTo(verdict) > 0) {
            verdict = next;
            reportTo(listener);
        }
    }

    private void run() {
        try (var channel = new ClaimChannel(settings, System.nanoTime())) {
            var identity = new Identity(new SecureRandom().nextLong() | 1, new Effects(channel), System.nanoTime());
            while (!closed) {
                if (!channel.refresh(settings, System.nanoTime()) || isAdmitted()) {
                    identity.cannotProbe();
                }
                if (established) {
                    identity.established(System.nanoTime());
                }
                channel.receive((claim, sender, link) -> {
                    identity.received(claim, System.nanoTime());
                    if (claim.process() != identity.process()) {
                        rivals.seen(sender, link);
                    }
                });
                long now = System.nanoTime();
                long due = identity.tick(now);
                rivals.update(name, identity.hasRival(now), identity.standing() == Standing.STOOD_DOWN);
                channel.await(Math.min(due - now, MAX_WAIT_NANOS));
            }
        }
    }

    private final class Effects implements Identity.Host {
        private final ClaimChannel channel;

        Effects(ClaimChannel channel) {
            this.channel = channel;
        }

        @Override
        public void broadcast(Claim claim) {
            channel.broadcast(claim);
        }

        @Override
        public void admit() {
            decide(Verdict.ADMITTED);
        }

        @Override
        public void standDown() {
            decide(Verdict.STOOD_DOWN);
        }

        @Override
        public void reclaimAddresses() {
            channel.announceAddresses();
        }
    }
}
