package org.quorate.access.certificates;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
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
import org.quorate.config.ConfigurationException;
import org.quorate.config.CorosyncConf;
import org.quorate.config.KnownNodes;
import org.quorate.config.LocalAddresses;
import org.quorate.config.LocalAddresses.InterfaceAddress;
import org.quorate.health.Finding;
import org.quorate.node.mode.PassiveMode;
import org.quorate.threads.DelayedTask;
import org.quorate.threads.Supervised;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeException;
import org.quorate.tree.TreeWatch;

/**
 * Stores the CA and the node certificate in the cluster file system, at the paths of Proxmox VE, and renews the latter. Below
 * Proxmox VE, it only reads them.
 */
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
    private static final Duration REVIEW_DELAY = Duration.ofSeconds(5);

    private final ClusterTree tree;
    private final TreeFiles files;
    private final KnownNodes nodes;
    private final ServerPairs pairs;
    private final List<Finding> logged = new ArrayList<>();
    private final ScheduledExecutorService timer =
            Supervised.executor(Thread.ofVirtual().name("quorate-certificates").factory());
    private final DelayedTask nextReview = new DelayedTask(timer, REVIEW_DELAY, this::review);
    private final TreeWatch watch;

    /** Schedules renewal; creates no certificate until {@link #update} is called. */
    @Activate
    public CertificateFiles(@Reference ClusterTree tree, @Reference KnownNodes nodes) {
        this.tree = tree;
        this.files = new TreeFiles(tree);
        this.nodes = nodes;
        this.pairs = new ServerPairs(files::content);
        this.watch = tree.watch("nodes", nextReview::request);
        nextReview.request();
        timer.scheduleWithFixedDelay(this::renew, 1, CHECK_HOURS, TimeUnit.HOURS);
    }

    @Deactivate
    void close() {
        watch.close();
        timer.shutdownNow();
    }

    private void renew() {
        try {
            if (!PassiveMode.isBelowProxmox() && files.content(certificate()).isPresent()) {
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
        if (PassiveMode.isBelowProxmox()) {
            var problem = review().nodeProblem().map(text -> text + "; ").orElse("");
            throw new CertificatesException(
                    problem + "Proxmox VE creates " + certificate() + " on this host; run its 'pvecm updatecerts'");
        }
        if (isRemoved()) {
            throw new CertificatesException("corosync.conf no longer lists this node, so it gets no certificate;"
                    + " finish with 'pvecm leave', or join again with 'pvecm add'");
        }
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
            var address = nodes.managementAddress();
            if (force
                    || present.filter(there -> there.isGood(authority, now, RENEWAL))
                            .filter(there -> address.isLoopbackAddress() || there.covers(address))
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

    /** A node that leaves deletes its certificate, and can still write for a moment afterwards. */
    private boolean isRemoved() {
        int self = nodes.members().localNodeId();
        try {
            var text = new String(files.content("corosync.conf").orElse(new byte[0]), UTF_8);
            var listed = CorosyncConf.parse(text, "corosync.conf").sections("nodelist.node");
            return self != 0
                    && !listed.isEmpty()
                    && listed.stream()
                            .allMatch(node -> node.value("nodeid")
                                    .filter(id ->
                                            id.matches("[1-9][0-9]*") && !id.equals(Integer.toUnsignedString(self)))
                                    .isPresent());
        } catch (ConfigurationException _) {
            return false; // an invalid file is not applied
        }
    }

    @Override
    public KeyStore ofServer(char[] password) throws CertificatesException {
        var selection = review();
        var pair = selection
                .pair()
                .orElseThrow(
                        () -> new CertificatesException(selection.nodeProblem().orElse(certificate() + " is missing")
                                + "; create it with 'pvecm updatecerts'"));
        try {
            return pair.keyStore(password);
        } catch (GeneralSecurityException | IOException e) {
            throw new CertificatesException("cannot create the key store of the server: " + e.getMessage());
        }
    }

    /** Logs each new problem of this node's pairs, and keeps the copy of the custom pair up to date. */
    ServerPairs.Selection review() {
        synchronized (logged) {
            var node = nodes.members().local().name();
            var selection = pairs.select(node);
            var findings = selection.findings();
            findings.stream()
                    .filter(finding -> !logged.contains(finding))
                    .forEach(finding ->
                            LOG.log(System.Logger.Level.WARNING, "{0}; {1}", finding.message(), finding.remedy()));
            logged.clear();
            logged.addAll(findings);
            try {
                updateCopy(ServerPairs.copyPath(node), selection);
            } catch (TreeException e) {
                nextReview.request();
                LOG.log(
                        System.Logger.Level.DEBUG,
                        "cannot update {0}: {1}; retrying",
                        ServerPairs.copyPath(node),
                        e.getMessage());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            return selection;
        }
    }

    private void updateCopy(String path, ServerPairs.Selection selection) throws TreeException, InterruptedException {
        if (PassiveMode.isBelowProxmox()) {
            return;
        }
        var present = files.content(path);
        if (selection.source() == ServerPairs.Source.CUSTOM) {
            byte[] wanted = selection.pair().orElseThrow().file();
            if (!Arrays.equals(wanted, present.orElse(null))) {
                files.put(path, wanted);
            }
        } else if (selection.customProblem().isEmpty() && present.isPresent()) {
            files.delete(path);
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
        return pairs.select(node).pair().map(ServerPair::fingerprint);
    }

    @Override
    public Optional<String> customProblem() {
        return pairs.select(nodes.members().local().name()).customProblem();
    }

    private Identity authority(List<MadeCertificate> made)
            throws TreeException, GeneralSecurityException, IOException, InterruptedException {
        var present = identity(AUTHORITY_KEY, AUTHORITY);
        if (present.isPresent()) {
            if (!present.get().isPair()) {
                throw new GeneralSecurityException(AUTHORITY_KEY + " does not match " + AUTHORITY
                        + "; restore the right key, or remove both files to have a new CA created");
            }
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
        return Stream.of(links, others, Stream.of(nodes.managementAddress()))
                .flatMap(addresses -> addresses)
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
