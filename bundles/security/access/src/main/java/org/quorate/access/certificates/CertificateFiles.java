package org.quorate.access.certificates;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.quorate.access.CertificatesException;
import org.quorate.access.MadeCertificate;
import org.quorate.access.NodeCertificates;
import org.quorate.access.SigningRequest;
import org.quorate.access.files.Pem;
import org.quorate.access.files.TreeFiles;
import org.quorate.config.KnownNodes;
import org.quorate.config.LocalAddresses;
import org.quorate.config.LocalAddresses.InterfaceAddress;
import org.quorate.threads.Supervised;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeException;

/** Stores the CA and the node certificate in the cluster file system, at the paths of Proxmox VE, and renews the latter. */
@Component(immediate = true)
public final class CertificateFiles implements NodeCertificates {
    private static final System.Logger LOG = System.getLogger(CertificateFiles.class.getName());

    private static final String AUTHORITY_KEY = "priv/pve-root-ca.key";
    private static final String AUTHORITY = "pve-root-ca.pem";
    private static final String KEY = ".key";
    private static final String CERTIFICATE = ".pem";
    private static final String LOCK = "pve-root-ca";
    private static final Duration LOCK_TIMEOUT = Duration.ofSeconds(60);

    /** This long before expiry, a node certificate is renewed and the CA stops signing. */
    private static final Duration RENEWAL = Duration.ofDays(14);

    private static final long CHECK_HOURS = 12;

    private final ClusterTree tree;
    private final TreeFiles files;
    private final KnownNodes nodes;
    private final ScheduledExecutorService timer =
            Supervised.executor(Thread.ofVirtual().name("quorate-certificates").factory());

    /** Schedules renewal; creates no certificate until {@link #update} is called. */
    @Activate
    public CertificateFiles(@Reference ClusterTree tree, @Reference KnownNodes nodes) {
        this.tree = tree;
        this.files = new TreeFiles(tree);
        this.nodes = nodes;
        timer.scheduleWithFixedDelay(this::renew, 1, CHECK_HOURS, TimeUnit.HOURS);
    }

    @Deactivate
    void close() {
        timer.shutdownNow();
    }

    private void renew() {
        try {
            if (files.content(certificate()).isPresent()) {
                update(false).forEach(made -> LOG.log(System.Logger.Level.INFO, "renewed {0}", made));
            }
        } catch (CertificatesException e) {
            LOG.log(System.Logger.Level.WARNING, "certificates: {0}; renewal will be retried", e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public synchronized List<MadeCertificate> update(boolean force) throws CertificatesException, InterruptedException {
        try (var _ = tree.lock(LOCK, LOCK_TIMEOUT)) {
            if (Thread.interrupted()) {
                throw new InterruptedException(); // a stopping node must not write a key without its certificate
            }
            var made = new ArrayList<MadeCertificate>();
            var authority = authority(made);
            var now = Instant.now();
            if (authority.remaining(now).compareTo(RENEWAL) < 0) {
                throw new CertificatesException(AUTHORITY + ": expires "
                        + authority.certificate().getNotAfter().toInstant()
                        + ", too soon to sign certificates; remove it and run 'pvecm updatecerts' on each node");
            }
            var present = identity(key(), certificate());
            if (force
                    || present.filter(there -> there.isGood(authority, now, RENEWAL))
                            .isEmpty()) {
                var next = CertificateAuthority.issue(authority, names(), addresses(), now);
                files.put(key(), next.keyFile());
                files.put(certificate(), next.certificateFile());
                made.add(made(certificate(), next));
            }
            return List.copyOf(made);
        } catch (TreeException | GeneralSecurityException | IOException e) {
            throw new CertificatesException(String.valueOf(e.getMessage()));
        }
    }

    @Override
    public KeyStore ofServer(char[] password) throws CertificatesException {
        var node = nodes.members().local().name();
        var path = ofServer(node)
                .orElseThrow(() ->
                        new CertificatesException(certificate() + " is missing; create it with 'pvecm updatecerts'"));
        try {
            var store = KeyStore.getInstance("PKCS12");
            store.load(null, null);
            store.setKeyEntry(
                    "server", Pem.key(tree.content(path + KEY)), password, Pem.chain(tree.content(path + CERTIFICATE)));
            return store;
        } catch (GeneralSecurityException | IOException | TreeException e) {
            throw new CertificatesException(path + CERTIFICATE + " cannot be used: " + e.getMessage());
        }
    }

    @Override
    public SigningRequest request(String name) throws CertificatesException, InterruptedException {
        try {
            return CertificateAuthority.request(name);
        } catch (GeneralSecurityException | IOException e) {
            throw new CertificatesException(String.valueOf(e.getMessage()));
        }
    }

    @Override
    public Optional<String> fingerprint(String node) {
        return ofServer(node).flatMap(path -> files.content(path + CERTIFICATE)).flatMap(file -> {
            try {
                return Optional.of(Identity.fingerprint(Pem.certificate(file)));
            } catch (CertificateException e) {
                return Optional.empty();
            }
        });
    }

    /** Returns the path, without extension, of the first certificate that exists together with its key. */
    private Optional<String> ofServer(String node) {
        return Stream.of("pveproxy-ssl", "pve-ssl")
                .map(name -> "nodes/" + node + "/" + name)
                .filter(path -> files.content(path + KEY).isPresent()
                        && files.content(path + CERTIFICATE).isPresent())
                .findFirst();
    }

    private Identity authority(List<MadeCertificate> made)
            throws TreeException, GeneralSecurityException, IOException, InterruptedException {
        var present = identity(AUTHORITY_KEY, AUTHORITY);
        if (present.isPresent()) {
            return present.get();
        }
        var next = CertificateAuthority.create(
                nodes.clusterName().orElseGet(() -> nodes.members().local().name()), Instant.now());
        files.put(AUTHORITY_KEY, next.keyFile());
        files.put(AUTHORITY, next.certificateFile());
        made.add(made(AUTHORITY, next));
        return next;
    }

    private static MadeCertificate made(String path, Identity identity) {
        return new MadeCertificate(
                path,
                identity.fingerprint(),
                identity.certificate().getNotAfter().toInstant());
    }

    // ---- this node

    private String nodeDirectory() {
        return "nodes/" + nodes.members().local().name();
    }

    private String key() {
        return nodeDirectory() + "/pve-ssl" + KEY;
    }

    private String certificate() {
        return nodeDirectory() + "/pve-ssl" + CERTIFICATE;
    }

    /** Returns the node name, preceded by its qualified form if this machine has a DNS search domain. */
    private List<String> names() {
        var name = nodes.members().local().name();
        return SearchDomain.ofThisMachine()
                .map(domain -> List.of(name + "." + domain, name))
                .orElse(List.of(name));
    }

    /** Returns all addresses except link-local ones, because a browser may use any of them. */
    private List<String> addresses() {
        var links = nodes.members().local().addresses().values().stream().map(InetSocketAddress::getAddress);
        var others = LocalAddresses.system().interfaces().stream()
                .map(InterfaceAddress::address)
                .filter(address -> !address.isLinkLocalAddress());
        return Stream.concat(links, others)
                .map(address -> address.getHostAddress().replaceFirst("%.*", ""))
                .distinct()
                .toList();
    }

    // ---- files

    /** Empty if one of the two is missing. */
    private Optional<Identity> identity(String keyPath, String certificatePath) throws GeneralSecurityException {
        var key = files.content(keyPath);
        var certificate = files.content(certificatePath);
        if (key.isEmpty() || certificate.isEmpty()) {
            return Optional.empty();
        }
        try {
            return Optional.of(new Identity(Pem.key(key.get()), Pem.certificate(certificate.get())));
        } catch (GeneralSecurityException e) {
            throw new GeneralSecurityException(
                    keyPath + " and " + certificatePath + ": cannot be read (" + e.getMessage()
                            + "); repair them, or remove them to have new ones created",
                    e);
        }
    }
}
