package org.quorate.access.users;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.quorate.access.files.TreeFiles;
import org.quorate.node.NodeHome;
import org.quorate.node.mode.PassiveMode;
import org.quorate.status.ClusterStatus;
import org.quorate.status.NodeRelease;
import org.quorate.support.UpgradeMark;
import org.quorate.threads.DelayedTask;
import org.quorate.threads.Supervised;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeException;
import org.quorate.tree.TreeWatch;

/** Gives the {@link RootGrants} to the tokens that were root-equivalent under releases up to 0.2.0, once in the life of a cluster. */
@Component(immediate = true, service = TokenUpgrade.class)
public final class TokenUpgrade {
    private static final System.Logger LOG = System.getLogger(TokenUpgrade.class.getName());
    private static final Duration RETRY = Duration.ofSeconds(2);

    private final ClusterTree tree;
    private final CurrentAccounts accounts;
    private final UpgradeMark mark;
    private final Supplier<List<NodeRelease>> releases;
    private final ScheduledExecutorService timer =
            Supervised.executor(Thread.ofVirtual().name("quorate-token-upgrade").factory());
    private final DelayedTask next = new DelayedTask(timer, RETRY, this::attempt);
    private List<TreeWatch> watches = List.of();

    /** Creates the component. */
    @Activate
    public TokenUpgrade(
            @Reference ClusterTree tree,
            @Reference NodeHome home,
            @Reference ClusterStatus status,
            @Reference CurrentAccounts accounts) {
        this(tree, accounts, new UpgradeMark(home.state()), () -> NodeRelease.of(status));
    }

    TokenUpgrade(ClusterTree tree, CurrentAccounts accounts, UpgradeMark mark, Supplier<List<NodeRelease>> releases) {
        this.accounts = accounts;
        this.tree = tree;
        this.mark = mark;
        this.releases = releases;
    }

    @Activate
    void start() {
        if (!PassiveMode.isBelowProxmox()) {
            watches = List.of(tree.watch(AccountFiles.USERS, next::request), tree.watch(Secrets.FILE, next::request));
            timer.execute(this::attempt);
        }
    }

    /** Lets a running attempt release its lock. */
    @Deactivate
    void close() throws InterruptedException {
        watches.forEach(TreeWatch::close);
        timer.shutdownNow();
        timer.awaitTermination(RETRY.toSeconds(), TimeUnit.SECONDS);
    }

    RootGrants grants() {
        return new RootGrants(new TreeFiles(tree), accounts, this::isUpgrading);
    }

    /** A cluster can also be upgraded by adding new nodes. The tokens of Proxmox VE never had root access. */
    private boolean isUpgrading() {
        return !PassiveMode.isBelowProxmox()
                && (!mark.isSet()
                        || releases.get().stream()
                                .anyMatch(node -> node.version().orElse("").startsWith("0.2.")));
    }

    private void attempt() {
        try {
            if (!settle()) {
                next.request();
            }
        } catch (TreeException | IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "cannot record the grants of API tokens yet", e);
            next.request();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Returns false if it must be called again. A new cluster records that its tokens have no grant, so that an old node that joins later changes
     * nothing. It waits until every node has shown its release.
     */
    boolean settle() throws TreeException, IOException, InterruptedException {
        var grants = grants();
        if (!grants.isRecorded() && (isUpgrading() || !grants.candidates().isEmpty())) {
            var nodes = releases.get();
            boolean allKnown = !nodes.isEmpty()
                    && nodes.stream().allMatch(node -> node.version().isPresent());
            if (!tree.status().quorate() || !(allKnown || isUpgrading())) {
                return false;
            }
            try (var _ = tree.lock(AccountFiles.LOCK, RETRY)) {
                grants.record();
            }
        }
        mark.set();
        return true;
    }
}
