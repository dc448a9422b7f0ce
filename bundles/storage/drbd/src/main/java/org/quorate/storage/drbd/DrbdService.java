package org.quorate.storage.drbd;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.ConfigurationPolicy;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicyOption;
import org.osgi.service.metatype.annotations.AttributeDefinition;
import org.osgi.service.metatype.annotations.Designate;
import org.osgi.service.metatype.annotations.ObjectClassDefinition;
import org.quorate.events.EventLog;
import org.quorate.events.Occurrence;
import org.quorate.health.Finding;
import org.quorate.health.Severity;
import org.quorate.node.NodeHome;
import org.quorate.node.NodeIdentity;
import org.quorate.node.demand.OnDemand;
import org.quorate.node.demand.Subsystem;
import org.quorate.peer.PeerConnection;
import org.quorate.peer.PeerService;
import org.quorate.peer.Peers;
import org.quorate.spi.health.HealthCheck;
import org.quorate.spi.metrics.MetricSink;
import org.quorate.spi.metrics.MetricSource;
import org.quorate.status.ClusterStatus;
import org.quorate.storage.Drbd;
import org.quorate.storage.DrbdStatus;
import org.quorate.storage.drbd.core.Diagnosis;

/** Connects DRBD to the framework. */
@Component(
        name = "org.quorate.storage.drbd",
        service = {Drbd.class, HealthCheck.class, MetricSource.class, DrbdService.class},
        property = {HealthCheck.NAME + "=drbd", OnDemand.PEER + "=" + RemoteSession.SERVICE},
        configurationPolicy = ConfigurationPolicy.REQUIRE)
@Designate(ocd = DrbdService.Config.class)
@OnDemand(Subsystem.DRBD)
public final class DrbdService implements Drbd, HealthCheck, MetricSource, PeerService {
    @ObjectClassDefinition(name = "DRBD")
    @interface Config {
        @AttributeDefinition(
                name = "Root",
                description =
                        "The directory that contains proc, sys and the DRBD programs, for several nodes on one machine."
                                + " A relative path starts at the home directory.")
        String root() default "/";
    }

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policyOption = ReferencePolicyOption.GREEDY)
    volatile @Nullable EventLog events;

    private final String self;
    private final Peers peers;
    private final LocalDrbd local;
    private final Reports reports;
    private final Monitor monitor;

    /** Starts no thread or program on a machine without DRBD. */
    @Activate
    public DrbdService(
            Config config,
            @Reference NodeIdentity identity,
            @Reference NodeHome home,
            @Reference ClusterStatus status,
            @Reference Peers peers) {
        this.peers = peers;
        self = identity.name();
        local = new LocalDrbd(home.root().toAbsolutePath().resolve(config.root()));
        reports = new Reports(status);
        monitor = new Monitor(self, local, reports, this::record);
        monitor.startIfPresent();
    }

    @Deactivate
    void close() throws InterruptedException {
        monitor.stop();
    }

    @Override
    public void serve(PeerConnection connection) throws IOException, InterruptedException {
        try {
            RemoteSession.serve(connection, self, this::open);
        } finally {
            monitor.refresh();
        }
    }

    private Session open(String node, String resource) throws IOException, InterruptedException {
        return node.equals(self)
                ? local.open(resource)
                : RemoteSession.open(peers.connect(node, RemoteSession.SERVICE, true, Optional.empty()), resource);
    }

    Resolver resolver() {
        return new Resolver(this::open, Duration.ofSeconds(1));
    }

    /** Records an event, and publishes the state that has led to it. */
    void report(Occurrence occurrence) {
        record(occurrence);
        monitor.refresh();
    }

    private void record(Occurrence occurrence) {
        Optional.ofNullable(events).ifPresent(log -> log.record(occurrence));
    }

    @Override
    public DrbdStatus status() {
        monitor.startIfPresent();
        var view = reports.read();
        var resources = new ArrayList<DrbdStatus.Resource>();
        view.resources().forEach((name, copies) -> {
            var diagnosis = Diagnosis.of(name, copies);
            var nodes = new ArrayList<DrbdStatus.NodeCopy>();
            copies.forEach((node, copy) -> nodes.add(new DrbdStatus.NodeCopy(
                    node,
                    copy.role(),
                    String.join(",", copy.connections()),
                    copy.disks(),
                    String.join(",", copy.replication()))));
            resources.add(new DrbdStatus.Resource(
                    name, diagnosis.state().label(), diagnosis.problem(), diagnosis.remedy(), nodes));
        });
        return new DrbdStatus(resources, view.errors());
    }

    @Override
    public List<Finding> check() {
        var status = status();
        var findings = new ArrayList<Finding>();
        for (var error : status.errors()) {
            findings.add(Finding.ofCluster(Severity.WARNING, error, "run 'drbdadm status' on that node"));
        }
        for (var resource : status.resources()) {
            if (!resource.problem().isEmpty()) {
                boolean diverged = Stream.of(Diagnosis.State.SPLIT_BRAIN, Diagnosis.State.UNRELATED)
                        .anyMatch(state -> state.label().equals(resource.state()));
                findings.add(Finding.ofCluster(
                        diverged ? Severity.CRITICAL : Severity.WARNING, resource.problem(), resource.remedy()));
            }
        }
        return findings;
    }

    @Override
    public void collect(MetricSink sink) {
        reports.read().resources().forEach((name, copies) -> {
            var own = copies.get(self);
            if (own != null) {
                boolean split = Diagnosis.of(name, copies).state() == Diagnosis.State.SPLIT_BRAIN;
                sink.flag(
                        "quorate_drbd_connected",
                        "Whether this node's copy is connected.",
                        own.isConnected(),
                        "resource",
                        name);
                sink.flag("quorate_drbd_split_brain", "Whether the copies have diverged.", split, "resource", name);
            }
        });
    }
}
