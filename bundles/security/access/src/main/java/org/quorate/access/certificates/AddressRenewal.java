package org.quorate.access.certificates;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.net.InetAddress;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ScheduledExecutorService;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.quorate.access.CertificatesException;
import org.quorate.access.NodeCertificates;
import org.quorate.access.files.Pem;
import org.quorate.config.ActiveConfiguration;
import org.quorate.config.readdress.AddressEdit;
import org.quorate.node.mode.PassiveMode;
import org.quorate.support.Programs;
import org.quorate.threads.DelayedTask;
import org.quorate.threads.Supervised;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeException;

/** Renews the node certificate when it lacks the management address, as soon as the node is quorate. */
@Component(
        service = {},
        immediate = true)
public final class AddressRenewal {
    private static final System.Logger LOG = System.getLogger(AddressRenewal.class.getName());
    private static final Duration DELAY = Duration.ofSeconds(2);

    /** Proxmox VE's pvecm waits up to 80 s for quorum. */
    private static final Duration PROGRAM_TIMEOUT = Duration.ofSeconds(120);

    /** Bounds the certificates that are issued if a failure is permanent. */
    private static final int MAX_ATTEMPTS = 5;

    private final ActiveConfiguration configuration;
    private final ClusterTree tree;
    private final NodeCertificates certificates;
    private final ScheduledExecutorService worker = Supervised.executor(
            Thread.ofVirtual().name("quorate-address-renewal").factory());
    private final DelayedTask check = new DelayedTask(worker, DELAY, this::check);

    // Of the worker.
    private @Nullable InetAddress attempted;
    private int attempts;

    /** Called by the component runtime. */
    @Activate
    public AddressRenewal(
            @Reference ActiveConfiguration configuration,
            @Reference ClusterTree tree,
            @Reference NodeCertificates certificates) {
        this.configuration = configuration;
        this.tree = tree;
        this.certificates = certificates;
    }

    @Reference(updated = "changed")
    void changed(ActiveConfiguration unused) {
        if (!configuration.managementAddress().isLoopbackAddress()) {
            check.request();
        }
    }

    @Deactivate
    void close() {
        worker.shutdownNow();
    }

    private void check() {
        var address = configuration.managementAddress();
        if (!address.equals(attempted)) {
            attempted = address;
            attempts = 0;
        }
        if (attempts == MAX_ATTEMPTS || configuration.isOnTrial() || !isOutdated(address)) {
            return;
        }
        try {
            ClusterTree.await(tree.sync());
            if (isOutdated(address)) {
                attempts++;
                renew();
                LOG.log(Level.INFO, "renewed the node certificate for the address {0}", address.getHostAddress());
            }
        } catch (TreeException _) {
            check.request(); // no quorum
        } catch (CertificatesException | IOException e) {
            LOG.log(
                    attempts == MAX_ATTEMPTS ? Level.WARNING : Level.DEBUG,
                    "the node certificate lacks the address {0}: {1}; run ''pvecm updatecerts --force''",
                    address.getHostAddress(),
                    e.getMessage());
            check.request();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /** The certificate of a Proxmox VE host is Proxmox VE's, and is replaced only for an address that the operator has requested. */
    private boolean isOutdated(InetAddress address) {
        var self = configuration.members().local().name();
        if (PassiveMode.isBelowProxmox()
                && !address.equals(
                        AddressEdit.management(configuration.cluster()).get(self))) {
            return false;
        }
        try {
            return !Identity.covers(Pem.certificate(tree.content("nodes/" + self + "/pve-ssl.pem")), address);
        } catch (TreeException | GeneralSecurityException _) {
            return false; // a missing or damaged certificate is handled where it is needed
        }
    }

    private void renew() throws CertificatesException, IOException, InterruptedException {
        if (PassiveMode.isBelowProxmox()) {
            run(List.of("/usr/bin/pvecm", "updatecerts", "--force"));
            run(List.of("systemctl", "--no-block", "try-reload-or-restart", "pveproxy.service"));
        } else {
            certificates.update(false);
        }
    }

    private static void run(List<String> command) throws IOException, InterruptedException {
        var exit = Programs.command(command).mergeErrors().run(PROGRAM_TIMEOUT);
        if (exit.status() != 0) {
            throw new IOException(
                    command.getFirst() + " failed: " + exit.output().strip());
        }
    }
}
