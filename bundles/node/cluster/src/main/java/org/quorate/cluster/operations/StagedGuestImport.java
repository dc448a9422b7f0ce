package org.quorate.cluster.operations;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.quorate.config.ConfigurationException;
import org.quorate.config.CorosyncConf;
import org.quorate.config.NodelistEdit;
import org.quorate.health.Finding;
import org.quorate.health.Severity;
import org.quorate.input.IoErrors;
import org.quorate.node.NodeHome;
import org.quorate.node.NodeIdentity;
import org.quorate.provisioning.guests.Belongings;
import org.quorate.provisioning.guests.GuestImport;
import org.quorate.pve.formats.FormatException;
import org.quorate.spi.health.HealthCheck;
import org.quorate.support.StagedGuests;
import org.quorate.threads.Supervised;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeError;
import org.quorate.tree.TreeException;

/** Imports the guests with which this node has joined its cluster, and reports those that are left. Without any, it starts no thread. */
@Component(immediate = true, property = HealthCheck.NAME + "=guest-import")
public final class StagedGuestImport implements HealthCheck {
    private static final System.Logger LOG = System.getLogger(StagedGuestImport.class.getName());
    private static final Duration POLL = Duration.ofMillis(200);
    private static final Duration RETRY = Duration.ofSeconds(3);

    private final NodeHome home;
    private final NodeIdentity identity;
    private final ClusterTree tree;
    private final StagedGuests staged;
    private final @Nullable Thread thread;
    private volatile List<Finding> findings = List.of();

    /** Begins the import if files are staged. A join stages them only before it replaces the file system, which activates this again. */
    @Activate
    public StagedGuestImport(@Reference NodeHome home, @Reference NodeIdentity identity, @Reference ClusterTree tree) {
        this.home = home;
        this.identity = identity;
        this.tree = tree;
        staged = new StagedGuests(home.state());
        thread = staged.exists() || staged.belowProxmox().isUnderWay()
                ? Thread.ofPlatform().daemon().name("quorate-guest-import").start(Supervised.restarting(this::run))
                : null;
    }

    private void run() {
        try {
            var proxmox = staged.belowProxmox();
            onProxmox(proxmox::suspendFirewall);
            while (staged.exists() && !attempt()) {
                Thread.sleep(POLL);
            }
            onProxmox(proxmox::resumeFirewall);
            // The import stays pending on the original file system, in which this boot has found its guests.
            onProxmox(staged.isPending() ? proxmox::begin : proxmox::end);
            while (staged.exists()) {
                Thread.sleep(attempt() ? RETRY : POLL);
            }
            findings = List.of();
        } catch (InterruptedException _) {
            // the bundle is stopping
        }
    }

    private interface Step {
        void run() throws IOException, InterruptedException;
    }

    private void onProxmox(Step step) throws InterruptedException {
        try {
            if (staged.belowProxmox().isUnderWay()) {
                step.run();
            }
        } catch (IOException e) {
            LOG.log(Level.ERROR, "{0}; restart pve-firewall, and check that the guests run", IoErrors.describe(e));
        }
    }

    /** Returns false if the node is still joining, so that the next attempt should follow soon. */
    private boolean attempt() throws InterruptedException {
        var mark = Belongings.originMark(identity.name());
        try {
            if (!tree.status().quorate()) {
                return awaitMembership();
            }
            ClusterTree.await(tree.sync());
            if (tree.has(mark)) {
                discardCopyIfMember(mark);
                findings = List.of();
                return true;
            }
            if (!isAdmitted()) {
                return awaitMembership();
            }
            if (staged.isPending()) {
                report("the import is running", "wait for it");
            }
            importFiles();
            var found = staged.obstacles().stream()
                    .map(obstacle -> obstacle.split("; (?=[^;]*$)", 2))
                    .map(parts -> Finding.ofNode(Severity.CRITICAL, parts[0], parts[parts.length - 1]))
                    .toList();
            if (!found.equals(findings)) {
                found.forEach(finding -> LOG.log(Level.ERROR, "{0}; {1}", finding.message(), finding.remedy()));
            }
            findings = found;
            return true;
        } catch (TreeException | IOException | ConfigurationException e) {
            report(String.valueOf(e.getMessage()), "remove the cause; the import then continues");
            return false;
        }
    }

    /** A failure that a repetition does not cure becomes an obstacle, so that neither the command nor the cold start waits for it. */
    private void importFiles() throws TreeException, IOException, InterruptedException {
        try {
            int count = new GuestImport(tree, staged, identity.name()).run();
            if (count > 0) {
                LOG.log(Level.INFO, "imported {0} guests that this node had before it joined", count);
            }
        } catch (TreeException | FormatException e) {
            if (e instanceof TreeException failure
                    && failure.error() != TreeError.EFBIG
                    && failure.error() != TreeError.ENOSPC) {
                throw failure;
            }
            staged.setObstacles(
                    List.of(e.getMessage() + "; correct that, and the import of " + staged.directory() + " continues"));
        }
    }

    /**
     * The guests are still in this file system. On a standalone host, Proxmox VE's {@code pvecm add} may yet delete it, so the copy stays.
     * A member has created a cluster instead.
     */
    private void discardCopyIfMember(String mark) throws IOException, TreeException, InterruptedException {
        if (identity.nodeId() != 0) {
            staged.delete();
            ClusterTree.await(tree.delete(mark));
        }
    }

    /** Until the cluster has admitted it, the node may return to its old file system. A member in local mode loses what it writes. */
    private boolean isAdmitted() throws ConfigurationException {
        return identity.nodeId() == 0
                ? Files.notExists(home.configFile())
                : !NodelistEdit.ends(CorosyncConf.read(home.configFile())).containsKey(identity.name());
    }

    private boolean awaitMembership() {
        report("the node is not a quorate member yet", "run 'pvecm explain'; the import then continues");
        return false;
    }

    private void report(String reason, String remedy) {
        findings = List.of(Finding.ofNode(
                Severity.WARNING, "the guests in " + staged.directory() + " are not imported: " + reason, remedy));
    }

    @Override
    public List<Finding> check() {
        return staged.exists() ? findings : List.of();
    }

    /** Waits for the thread, because the launcher may write the staged files next. */
    @Deactivate
    void close() throws InterruptedException {
        if (thread != null) {
            thread.interrupt();
            thread.join(Duration.ofSeconds(10));
        }
    }
}
