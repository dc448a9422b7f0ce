package org.quorate.quorum.qnetd;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import org.bouncycastle.pkcs.PKCS10CertificationRequest;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.access.CertificatesException;
import org.quorate.access.NodeCertificates;
import org.quorate.access.SigningRequest;
import org.quorate.config.ActiveConfiguration;
import org.quorate.config.ClusterConfig;
import org.quorate.config.ConfigurationException;
import org.quorate.config.CorosyncConf;
import org.quorate.config.SharedConfiguration;
import org.quorate.node.mode.PassiveMode;
import org.quorate.quorum.QuorumDeviceSetup;
import org.quorate.quorum.QuorumRefusedException;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeError;
import org.quorate.tree.TreeException;

/** Adds and removes the QDevice. Key and certificates are in the cluster file system, so offline and future nodes get them. */
@Component
public final class QnetdSetup implements QuorumDeviceSetup {
    private static final String DEVICE = "quorum.device";
    private static final String TWO_NODE = "two_node";
    private static final String MODEL = "model";
    private static final String FILE = "corosync.conf";
    private static final String LOCK = "qdevice";
    private static final Duration LOCK_TIMEOUT = Duration.ofSeconds(10);

    private final ClusterTree tree;
    private final NodeCertificates certificates;
    private final SharedConfiguration shared;
    private final ActiveConfiguration configuration;
    private Optional<SigningRequest> begun = Optional.empty();

    /** Creates the service without changing the configuration. */
    @Activate
    public QnetdSetup(
            @Reference ClusterTree tree,
            @Reference NodeCertificates certificates,
            @Reference SharedConfiguration shared,
            @Reference ActiveConfiguration configuration) {
        this.tree = tree;
        this.certificates = certificates;
        this.shared = shared;
        this.configuration = configuration;
    }

    @Override
    public synchronized Request begin(boolean force) throws QuorumRefusedException, InterruptedException {
        var cluster = configuration.cluster();
        if (!cluster.document().sections(DEVICE + ".disk").isEmpty()) {
            throw new QuorumRefusedException("the cluster has a quorum disk; remove it with 'pvecm qdisk remove'");
        }
        if (PassiveMode.isBelowProxmox()) {
            throw new QuorumRefusedException(
                    "Proxmox VE manages the QDevice's certificates on this host; run its own 'pvecm qdevice setup'");
        }
        if (cluster.quorum().device().isPresent()) {
            throw hasOne();
        }
        if (isOdd(cluster) && !force) {
            throw new QuorumRefusedException(
                    "the cluster has " + cluster.nodes().size()
                            + " nodes; a QDevice is not recommended for an odd number. Use --force to add one with the last-man-standing algorithm");
        }
        try {
            ClusterTree.await(tree.sync()); // fail early without quorum
            var request = certificates.request(cluster.clusterName());
            begun = Optional.of(request);
            return new Request(cluster.clusterName(), request.content());
        } catch (TreeException | CertificatesException e) {
            throw new QuorumRefusedException(String.valueOf(e.getMessage()));
        }
    }

    @Override
    public synchronized void add(String host, byte[] authority, byte[] certificate)
            throws QuorumRefusedException, InterruptedException {
        var request = begun.orElseThrow(() -> new QuorumRefusedException(
                "this node has no pending certificate request, or was restarted; repeat the QDevice setup"));
        byte[] keys = keys(request, authority, certificate);
        try (var _ = tree.lock(LOCK, LOCK_TIMEOUT)) {
            if (file().sections(DEVICE).stream()
                    .anyMatch(device -> device.value(MODEL).isPresent())) {
                throw hasOne(); // added since begin()
            }
            tree.makeFolders(Certificates.SHARED);
            ClusterTree.await(tree.put(path(Certificates.AUTHORITY), authority));
            ClusterTree.await(tree.put(path(Certificates.CLUSTER), keys));
            shared.change(present -> with(without(present), host));
            begun = Optional.empty();
        } catch (TreeException | ConfigurationException e) {
            throw new QuorumRefusedException(String.valueOf(e.getMessage()));
        }
    }

    /** Returns the shared corosync.conf, which may not be active here yet; the local one until it is first shared. */
    private CorosyncConf file() throws TreeException, ConfigurationException {
        return tree.has(FILE)
                ? CorosyncConf.parse(new String(tree.content(FILE), UTF_8), FILE)
                : configuration.cluster().document();
    }

    private static String path(String name) {
        return Certificates.SHARED + "/" + name;
    }

    private static byte[] keys(SigningRequest request, byte[] authority, byte[] certificate)
            throws QuorumRefusedException {
        try {
            var signer = Certificates.certificate(authority);
            var signed = Certificates.certificate(certificate);
            signed.verify(signer.getPublicKey());
            var requested = new PKCS10CertificationRequest(request.content()).getSubjectPublicKeyInfo();
            if (!Arrays.equals(requested.getEncoded(), signed.getPublicKey().getEncoded())) {
                throw new QuorumRefusedException(
                        "the certificate is for another key, possibly from a concurrent setup; repeat the QDevice setup");
            }
            var keys = KeyStore.getInstance("PKCS12");
            keys.load(null, null);
            keys.setKeyEntry("cluster", request.key(), Certificates.NO_PASSWORD, new Certificate[] {signed, signer});
            var content = new ByteArrayOutputStream();
            keys.store(content, Certificates.NO_PASSWORD);
            return content.toByteArray();
        } catch (GeneralSecurityException | IOException e) {
            throw new QuorumRefusedException(
                    "the certificates from the QNetd server cannot be used: " + e.getMessage());
        }
    }

    /** Replaces {@code two_node} with the device. TLS is required, so that a server without a certificate is rejected. */
    private static CorosyncConf with(CorosyncConf present, String host) {
        boolean odd = present.sections("nodelist.node").size() % 2 > 0;
        var next = withoutTwoNode(present).with(DEVICE + "." + MODEL, "net");
        if (!odd) {
            next = next.with(DEVICE + ".votes", "1");
        }
        return next.with(DEVICE + ".net.host", host)
                .with(DEVICE + ".net.algorithm", odd ? "lms" : "ffsplit")
                .with(DEVICE + ".net.tls", "required");
    }

    private static CorosyncConf withoutTwoNode(CorosyncConf present) {
        return present.sections("quorum").stream()
                .filter(quorum -> quorum.value(TWO_NODE).isPresent())
                .findFirst()
                .map(quorum -> present.without(quorum, TWO_NODE))
                .orElse(present);
    }

    @Override
    public synchronized void remove() throws QuorumRefusedException, InterruptedException {
        try (var _ = tree.lock(LOCK, LOCK_TIMEOUT)) {
            if (!file().sections(DEVICE + ".disk").isEmpty()) {
                throw new QuorumRefusedException("the quorum device is a disk; remove it with 'pvecm qdisk remove'");
            }
            if (file().sections(DEVICE).isEmpty() && !tree.has(Certificates.SHARED)) {
                throw new QuorumRefusedException("the cluster has no quorum device");
            }
            shared.change(QnetdSetup::without);
            remove(path(Certificates.AUTHORITY));
            remove(path(Certificates.CLUSTER));
            remove(Certificates.SHARED);
        } catch (TreeException | ConfigurationException e) {
            throw new QuorumRefusedException(String.valueOf(e.getMessage()));
        }
    }

    private static CorosyncConf without(CorosyncConf present) {
        var next = present;
        for (var devices = next.sections(DEVICE); !devices.isEmpty(); devices = next.sections(DEVICE)) {
            next = next.without(devices.getFirst());
        }
        return next;
    }

    /** Ignores a missing file, because the certificates may be stored locally, and a directory that is not empty. */
    private void remove(String path) throws TreeException, InterruptedException {
        try {
            ClusterTree.await(tree.delete(path));
        } catch (TreeException e) {
            if (e.error() != TreeError.ENOENT && e.error() != TreeError.ENOTEMPTY) {
                throw e;
            }
        }
    }

    private static QuorumRefusedException hasOne() {
        return new QuorumRefusedException(
                "the cluster already has a quorum device; remove it first with 'pvecm qdevice remove'");
    }

    private static boolean isOdd(ClusterConfig cluster) {
        return cluster.nodes().size() % 2 > 0;
    }
}
