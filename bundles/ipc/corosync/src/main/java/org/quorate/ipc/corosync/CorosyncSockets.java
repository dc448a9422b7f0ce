package org.quorate.ipc.corosync;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.component.annotations.ReferencePolicyOption;
import org.quorate.config.ActiveConfiguration;
import org.quorate.config.cmap.CmapValue;
import org.quorate.config.cmap.KeyMap;
import org.quorate.group.client.ClientGroups;
import org.quorate.ipc.Credentials;
import org.quorate.ipc.IpcClient;
import org.quorate.ipc.IpcServer;
import org.quorate.ipc.IpcService;
import org.quorate.ipc.IpcSession;
import org.quorate.node.NodeHome;
import org.quorate.node.mode.FeatureUsage;
import org.quorate.quorum.Quorum;
import org.quorate.quorum.QuorumListener;
import org.quorate.ring.ClusterRing;
import org.quorate.ring.RingControl;
import org.quorate.threads.Supervised;

/** Serves corosync's five sockets while this node runs its own ring. */
@Component(immediate = true, service = FeatureUsage.class)
public final class CorosyncSockets implements FeatureUsage {
    private static final Duration SHUTDOWN_TIMEOUT = Duration.ofSeconds(5);

    private final ClusterView view = new ClusterView();
    private final ScheduledExecutorService tracking = Supervised.executor(
            Thread.ofVirtual().name("quorate-ipc-cmap-tracking").factory());

    /** Run in reverse order. */
    private final List<Runnable> cleanups = new ArrayList<>();

    private final List<IpcServer> servers = new ArrayList<>();
    private final NodeHome home;
    private final Admission admission;
    private final TrackedKeys keys;
    private final ManagedNode node;

    @Reference(
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC,
            policyOption = ReferencePolicyOption.GREEDY)
    private volatile @Nullable Quorum quorum;

    /** Starts to listen. Clients are asked to try again until the first ring has formed. */
    @Activate
    public CorosyncSockets(
            BundleContext context,
            @Reference ClientGroups groups,
            @Reference ClusterRing ring,
            @Reference RingControl control,
            @Reference ActiveConfiguration configuration,
            @Reference NodeHome home,
            @Reference KeyMap map) {
        this.home = home;
        node = new ManagedNode(context, home, configuration, ring, control);
        admission = new Admission(map);
        loadAdmission();
        keys = new TrackedKeys(() -> {
            var all = map.keys();
            all.keySet().removeAll(List.of("uidgid.uid", "uidgid.gid"));
            all.putAll(admission.configured());
            view.votes()
                    .keySet()
                    .forEach(id -> all.putIfAbsent(
                            "runtime.members." + Integer.toUnsignedString(id) + ".status", CmapValue.str("left")));
            return all;
        });
        follow(context, groups, map);

        var vote = new ShutdownVote(SHUTDOWN_TIMEOUT);
        Supplier<Optional<Quorum>> votes = () -> Optional.ofNullable(quorum);
        serve("cmap", client -> new CmapSession(client, map, keys));
        serve("cfg", client -> new CfgSession(client, node, vote));
        serve("quorum", client -> new QuorumSession(client, view, votes));
        if (configuration.cluster().quorum().provider().isPresent()) {
            serve("votequorum", client -> new VotequorumSession(client, view, votes));
        }
        serve("cpg", client -> {
            var session = new CpgSession(client, groups, view);
            view.add(session);
            return session;
        });
    }

    private void follow(BundleContext context, ClientGroups groups, KeyMap map) {
        cleanups.add(tracking::shutdownNow);
        ClusterView.Listener runtimeKeys = new ClusterView.Listener() {
            @Override
            public void counted(ClusterView.State previous, ClusterView.State next) {
                keys.invalidate();
                tracking.execute(keys::current); // not on the ring's thread
            }
        };
        view.add(runtimeKeys);
        cleanups.add(() -> view.remove(runtimeKeys));
        cleanups.add(map.watch(() -> {
            keys.invalidate();
            keys.current();
        }));
        cleanups.add(groups.watch(view::ringFormed));
        cleanups.add(context.registerService(QuorumListener.class, view, null)::unregister);
    }

    private void serve(String name, Function<IpcClient, IpcSession> sessions) {
        var service = new IpcService() {
            @Override
            public boolean admits(Credentials client) {
                return admission.admits(client);
            }

            @Override
            public boolean isReady() {
                return view.isReady();
            }

            @Override
            public IpcSession open(IpcClient client) {
                return sessions.apply(client);
            }
        };
        IpcServer.start(name, service).ifPresent(servers::add);
    }

    @Override
    public Optional<String> reason() {
        return servers.stream().flatMap(server -> server.usage().stream()).findFirst();
    }

    private void loadAdmission() {
        admission.load(node.cluster().document(), home.configFile().resolveSibling("uidgid.d"));
    }

    @Reference(updated = "reloaded")
    void bindReloads(ActiveConfiguration configuration) {
        // the constructor has read it
    }

    void reloaded(ActiveConfiguration configuration) {
        loadAdmission();
        keys.reloaded();
        node.reloaded();
    }

    @Deactivate
    void close() {
        servers.reversed().forEach(IpcServer::close);
        cleanups.reversed().forEach(Runnable::run);
    }
}
