package org.quorate.ipc.pve2;

import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.quorate.ipc.Credentials;
import org.quorate.ipc.IpcClient;
import org.quorate.ipc.IpcServer;
import org.quorate.ipc.IpcService;
import org.quorate.ipc.IpcSession;
import org.quorate.ipc.SystemAccounts;
import org.quorate.node.NodeIdentity;
import org.quorate.node.lifecycle.ClientEndpoints;
import org.quorate.node.lifecycle.ClientEndpoints.Lease;
import org.quorate.node.lifecycle.NodeLifecycle;
import org.quorate.node.mode.FeatureUsage;
import org.quorate.status.ClusterLog;
import org.quorate.status.ClusterStatus;
import org.quorate.support.CatchUp;
import org.quorate.threads.Supervised;
import org.quorate.tree.ClusterTree;

/** Serves {@code pve2} while this node has a cluster file system. */
@Component(immediate = true, service = FeatureUsage.class)
public final class Pve2Socket implements IpcService, FeatureUsage {
    /** Half the interval of Proxmox VE's status daemon. */
    private static final int ARCHIVE_SECONDS = 5;

    private final Pve2Session.Services services;
    private final OptionalInt webGroup = SystemAccounts.group("www-data");
    private final RestartFlag flag = new RestartFlag(Path.of("/run/pve-cluster"), webGroup);
    private final ScheduledExecutorService archiver =
            Supervised.executor(Thread.ofVirtual().name("quorate-ipc-rrd").factory());
    private final ClientEndpoints endpoints;
    private final CompletableFuture<Void> caughtUp;
    private Optional<Lease> lease = Optional.empty();
    private volatile Optional<IpcServer> server = Optional.empty();

    /** Whether this node has the role of the machine's pmxcfs, and so may use its files. */
    private boolean replacesPmxcfs;

    private boolean closed;

    /** Starts to listen. After a restart, the waiting clients are served when the node has regained quorum. */
    @Activate
    public Pve2Socket(
            @Reference NodeIdentity node,
            @Reference ClusterTree tree,
            @Reference ClusterStatus status,
            @Reference ClusterLog log,
            @Reference NodeLifecycle lifecycle) {
        services = new Pve2Session.Services(node, tree, status, log);
        endpoints = lifecycle.endpoints();
        caughtUp = CatchUp.of(tree, endpoints.quorumTimeout());
        if (caughtUp.isDone()) {
            serve();
        } else {
            var _ = caughtUp.thenRunAsync(Supervised.logged(this::serve), archiver);
        }
    }

    private synchronized void serve() {
        if (closed) {
            return;
        }
        lease = endpoints.lease(ClientEndpoints.Kind.SOCKET);
        server = IpcServer.start(
                "pve2", this, lease.stream().mapToInt(Lease::descriptor).findAny());
        replacesPmxcfs = server.isPresent() && SystemAccounts.ownUser() == 0;
        if (server.isEmpty()) {
            lease.ifPresent(Lease::discard);
        } else if (replacesPmxcfs) {
            flag.serving();
            var archives = new RrdArchives(Path.of("/run/rrdcached.sock"), Path.of("/var/lib/rrdcached/db"));
            var _ = archiver.scheduleWithFixedDelay(
                    () -> archives.update(services.status().measurements()), 1, ARCHIVE_SECONDS, TimeUnit.SECONDS);
        }
    }

    @Override
    public boolean admits(Credentials client) {
        return (client.uid() == 0 && client.gid() == 0) || isWebServer(client);
    }

    @Override
    public IpcSession open(IpcClient client) {
        return new Pve2Session(client, services, isWebServer(client.credentials()));
    }

    @Override
    public Optional<String> reason() {
        return server.flatMap(IpcServer::usage);
    }

    private boolean isWebServer(Credentials client) {
        return webGroup.equals(OptionalInt.of(client.gid()));
    }

    @Deactivate
    synchronized void close() {
        closed = true;
        caughtUp.cancel(false);
        archiver.shutdownNow();
        if (replacesPmxcfs) {
            flag.stopping();
        }
        server.ifPresent(IpcServer::close);
        lease.ifPresent(Lease::close);
    }
}
