package org.quorate.access.certificates;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.quorate.access.CertificatesException;
import org.quorate.access.MadeCertificate;
import org.quorate.access.files.Pem;
import org.quorate.config.ClusterMembers;
import org.quorate.config.KnownNodes;
import org.quorate.health.Finding;
import org.quorate.node.lifecycle.NodeLifecycle;
import org.quorate.plugin.kit.MemoryTree;
import org.quorate.tree.ClusterTree;

class CertificateFilesTest {
    private final MemoryTree memory = new MemoryTree();
    private final Map<String, byte[]> files = memory.files();
    private final ClusterTree tree = memory;
    private InetAddress management = InetAddress.ofLiteral("127.0.0.7");
    private CertificateFiles certificates = certificates("n1");

    private CertificateFiles certificates(String node) {
        var addresses = new TreeMap<>(Map.of(0, new InetSocketAddress("127.0.0.7", 5405)));
        var members = new ClusterMembers(1, List.of(new ClusterMembers.ResolvedNode(1, node, 1, addresses)));
        var nodes = new KnownNodes() {
            @Override
            public Optional<String> clusterName() {
                return Optional.of("a,b");
            }

            @Override
            public ClusterMembers members() {
                return members;
            }

            @Override
            public InetAddress managementAddress() {
                return management;
            }
        };
        return new CertificateFiles(tree, nodes);
    }

    @AfterEach
    void close() {
        NodeLifecycle.begin();
        certificates.close();
    }

    @Test
    void belowProxmoxCertificatesAreOnlyRead() throws Exception {
        NodeLifecycle.current().setMode(NodeLifecycle.Mode.PROXMOX);
        assertThatThrownBy(() -> certificates.update(false))
                .hasMessageContaining("Proxmox VE creates nodes/n1/pve-ssl.pem");
        assertThat(files).isEmpty();
        var custom = CertificateAuthority.create("custom", Instant.now());
        files.put("nodes/n1/pveproxy-ssl.pem", custom.certificateFile());
        files.put("nodes/n1/pveproxy-ssl.key", custom.keyFile());
        assertThat(certificates.ofServer("secret".toCharArray()).getCertificate("server"))
                .isEqualTo(custom.certificate());
        assertThat(files).hasSize(2);
    }

    @Test
    void oneAuthoritySignsForAllNodesAndWhatIsGoodStays() throws Exception {
        assertThat(certificates.update(false))
                .extracting(MadeCertificate::path)
                .containsExactly("pve-root-ca.pem", "nodes/n1/pve-ssl.pem");
        assertThat(certificates.update(false)).isEmpty();
        byte[] first = files.get("nodes/n1/pve-ssl.pem");
        assertThat(certificates.update(true)).extracting(MadeCertificate::path).containsExactly("nodes/n1/pve-ssl.pem");
        assertThat(files.get("nodes/n1/pve-ssl.pem")).isNotEqualTo(first);
        certificates.close();
        certificates = certificates("n2");
        assertThat(certificates.update(false))
                .extracting(MadeCertificate::path)
                .containsExactly("nodes/n2/pve-ssl.pem");

        var authority = Pem.certificate(tree.content("pve-root-ca.pem"));
        authority.verify(authority.getPublicKey());
        assertThat(authority.getBasicConstraints()).isNotNegative();
        assertThat(authority.getSubjectX500Principal().getName()).contains("CN=a\\,b");
        var node = Pem.certificate(tree.content("nodes/n2/pve-ssl.pem"));
        node.verify(authority.getPublicKey());
        assertThat(node.getSubjectAlternativeNames().toString()).contains("localhost", "n2", "127.0.0.7");
        assertThat(node.getNotAfter()).isBefore(authority.getNotAfter());
        assertThat(memory.paths()).doesNotContain("priv/lock/pve-root-ca");

        assertThat(certificates.fingerprint("n1")).isPresent().isNotEqualTo(certificates.fingerprint("n2"));
        assertThat(certificates.fingerprint("n3")).isEmpty();
        var server = certificates.ofServer("secret".toCharArray());
        assertThat(server.getCertificate("server")).isEqualTo(node);
    }

    @Test
    void aCertificateIsReplacedOnceIfItLacksTheManagementAddress() throws Exception {
        certificates.update(false);
        for (var address : List.of("203.0.113.77", "2001:db8::77")) {
            management = InetAddress.ofLiteral(address);
            assertThat(certificates.update(false))
                    .extracting(MadeCertificate::path)
                    .containsExactly("nodes/n1/pve-ssl.pem");
            assertThat(certificates.update(false)).isEmpty();
        }
    }

    @Test
    void aNodeThatWasRemovedDoesNotCreateItsCertificateAgain() throws Exception {
        var listing = "nodelist {\n  node {\n    nodeid: %d\n  }\n}\n";
        files.put("corosync.conf", listing.formatted(2).getBytes(UTF_8));
        assertThatThrownBy(() -> certificates.update(false)).hasMessageContaining("no longer lists this node");
        assertThat(files).containsOnlyKeys("corosync.conf");

        files.put("corosync.conf", listing.formatted(1).getBytes(UTF_8));
        assertThat(certificates.update(false)).isNotEmpty();
    }

    private static final String CUSTOM_KEY = "nodes/n1/pveproxy-ssl.key";
    private static final String CUSTOM = "nodes/n1/pveproxy-ssl.pem";

    private static Identity custom() throws Exception {
        var now = Instant.now();
        return CertificateAuthority.issue(CertificateAuthority.create("other", now), List.of("n1"), List.of(), now);
    }

    /** Restarts the component, and compares what it serves with what another node pins. */
    private void assertServes(String fingerprint) throws Exception {
        certificates.close();
        certificates = certificates("n2");
        assertThat(certificates.fingerprint("n1")).contains(fingerprint);
        certificates.close();
        certificates = certificates("n1");
        var served = certificates.ofServer("secret".toCharArray()).getCertificate("server");
        assertThat(Identity.fingerprint((X509Certificate) served)).isEqualTo(fingerprint);
    }

    private List<String> findings() {
        return new CertificateCheck(path -> Optional.ofNullable(files.get(path)), () -> "n1")
                .check().stream().map(Finding::message).toList();
    }

    @Test
    void thePreviousPairStaysInUseWhileTheFilesAreReplaced() throws Exception {
        var own = certificates.update(false).getLast().fingerprint();
        var first = custom();
        var second = custom();
        files.put(CUSTOM, first.certificateFile());
        assertServes(own);
        assertThat(findings()).containsExactly(CUSTOM_KEY + " is missing; pve-ssl.pem is used instead");
        files.put(CUSTOM_KEY, second.keyFile());
        assertServes(own);
        files.put(CUSTOM_KEY, first.keyFile());
        assertServes(first.fingerprint());
        assertThat(findings()).isEmpty();

        files.put(CUSTOM_KEY, new byte[0]);
        assertServes(first.fingerprint());
        files.put(CUSTOM_KEY, second.keyFile());
        assertServes(first.fingerprint());
        assertThat(findings())
                .containsExactly(
                        CUSTOM_KEY
                                + " cannot be used: the key does not match the certificate; the previous certificate stays in use");
        files.put(CUSTOM, second.certificateFile());
        assertServes(second.fingerprint());

        files.remove(CUSTOM);
        files.remove(CUSTOM_KEY);
        assertServes(own);
        assertThat(findings()).isEmpty();
        assertThat(files).doesNotContainKey(ServerPairs.copyPath("n1"));
    }

    @Test
    void oneFileMayHoldTheKeyAndAnUnorderedChain() throws Exception {
        var now = Instant.now();
        var ca = CertificateAuthority.create("other", now);
        var leaf = CertificateAuthority.issue(ca, List.of("n1"), List.of(), now);
        var blocks = Stream.of(ca.certificateFile(), leaf.keyFile(), leaf.certificateFile(), ca.certificateFile())
                .map(block -> new String(block, UTF_8).strip())
                .collect(Collectors.joining());
        files.put(
                CUSTOM,
                ("\uFEFFBag Attributes\n\u00A0\t" + blocks)
                        .replace("\n", "\r\n")
                        .getBytes(UTF_8));
        assertServes(leaf.fingerprint());
        assertThat(certificates.ofServer(new char[] {'x'}).getCertificateChain("server"))
                .containsExactly(leaf.certificate(), ca.certificate());
        assertThat(findings()).isEmpty();

        files.put(CUSTOM, (blocks + Identity.encode(custom().certificate())).getBytes(UTF_8));
        assertThat(findings()).singleElement().asString().contains("is not part of the chain");
    }

    @Test
    void aMismatchedNodePairIsIssuedAgainButAMismatchedCaSignsNothing() throws Exception {
        certificates.update(false);
        files.put("nodes/n1/pve-ssl.key", custom().keyFile());
        assertThat(findings()).singleElement().asString().contains("pve-ssl.key", "does not match");
        assertServes(certificates.update(false).getLast().fingerprint());
        files.put("priv/pve-root-ca.key", custom().keyFile());
        assertThatThrownBy(() -> certificates.update(true)).hasMessageContaining("does not match pve-root-ca.pem");
    }

    /** As when its node stops. */
    @Test
    void whoIsInterruptedLeavesNoLock() {
        Thread.currentThread().interrupt();
        assertThatThrownBy(() -> certificates.update(false)).isInstanceOf(InterruptedException.class);
        assertThat(memory.paths()).doesNotContain("priv/lock/pve-root-ca", "pve-root-ca.pem");
    }

    @Test
    void whatCannotBeReadIsNotReplaced() {
        files.put("pve-root-ca.pem", "mine".getBytes(UTF_8));
        files.put("priv/pve-root-ca.key", "mine".getBytes(UTF_8));
        assertThatThrownBy(() -> certificates.update(true))
                .isInstanceOf(CertificatesException.class)
                .hasMessageContaining("priv/pve-root-ca.key and pve-root-ca.pem: cannot be read")
                .hasMessageContaining("remove them to have new ones");
        assertThat(files.get("pve-root-ca.pem")).asString(UTF_8).isEqualTo("mine");
    }
}
