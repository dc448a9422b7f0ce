package org.quorate.access.certificates;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class CertificateCheckTest {
    private static final Instant CREATED = Instant.parse("2027-01-01T12:00:00Z");

    private final Map<String, byte[]> files = new HashMap<>();
    private final CertificateCheck check =
            new CertificateCheck(path -> Optional.ofNullable(files.get(path)), () -> "n1");

    private List<String> after(int days) {
        return check.findings(CREATED.plus(Duration.ofDays(days))).stream()
                .map(finding -> finding.severity() + " " + finding.message())
                .toList();
    }

    @Test
    void reportsExpiringExpiredAndInvalidCertificates() throws Exception {
        assertThat(after(0)).isEmpty();
        var ca = CertificateAuthority.create("test", CREATED);
        files.put("pve-root-ca.pem", ca.certificateFile());
        files.put(
                "nodes/n1/pve-ssl.pem",
                CertificateAuthority.issue(ca, List.of("n1"), List.of("127.0.0.1"), CREATED)
                        .certificateFile());

        assertThat(after(716)).as("the node renews its certificate itself").isEmpty();
        assertThat(after(720)).containsExactly("WARNING certificate nodes/n1/pve-ssl.pem expires on 2028-12-31");
        assertThat(after(3600))
                .containsExactly(
                        "WARNING certificate pve-root-ca.pem expires on 2036-12-29",
                        "CRITICAL certificate nodes/n1/pve-ssl.pem expired on 2028-12-31");

        files.put("nodes/n1/pve-ssl.pem", "garbage".getBytes(UTF_8));
        assertThat(after(0)).containsExactly("CRITICAL certificate nodes/n1/pve-ssl.pem is invalid");
    }

    @Test
    void doesNotNameTheFileOfThePreviousCertificate() throws Exception {
        var ca = CertificateAuthority.create("test", CREATED);
        var previous = CertificateAuthority.issue(ca, List.of("n1"), List.of("127.0.0.1"), CREATED);
        files.put(
                ServerPairs.copyPath("n1"),
                (new String(previous.keyFile(), UTF_8) + new String(previous.certificateFile(), UTF_8))
                        .getBytes(UTF_8));
        files.put("nodes/n1/pveproxy-ssl.pem", previous.certificateFile());
        files.put("nodes/n1/pveproxy-ssl.key", ca.keyFile());

        assertThat(after(720))
                .contains("WARNING the previous certificate, which is still in use, expires on 2028-12-31")
                .noneMatch(finding -> finding.contains("last.key"));
    }
}
