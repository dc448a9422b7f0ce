package org.quorate.access.certificates;

import java.nio.ByteBuffer;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.access.files.Pem;
import org.quorate.access.files.TreeFiles;
import org.quorate.config.KnownNodes;
import org.quorate.health.Finding;
import org.quorate.health.Severity;
import org.quorate.spi.health.HealthCheck;
import org.quorate.tree.ClusterTree;

/** Checks the expiry of the cluster CA and of this node's certificates, and that the node can serve them. A certificate that does not exist is not needed yet. */
@Component(property = HealthCheck.NAME + "=certificates")
public final class CertificateCheck implements HealthCheck {
    private static final Duration CA_NOTICE = Duration.ofDays(90);
    private static final Duration CUSTOM_NOTICE = Duration.ofDays(30);

    /** The node renews its certificate 14 days before it expires, so this is reached only if that fails. */
    private static final Duration NODE_NOTICE = Duration.ofDays(13);

    private record Parsed(ByteBuffer content, Optional<Instant> expiry) {}

    private final Function<String, Optional<byte[]>> files;
    private final Supplier<String> node;
    private final ServerPairs pairs;
    private final Map<String, Parsed> parsed = new ConcurrentHashMap<>();

    /** Creates the check. */
    @Activate
    public CertificateCheck(@Reference ClusterTree tree, @Reference KnownNodes nodes) {
        this(new TreeFiles(tree)::content, () -> nodes.members().local().name());
    }

    CertificateCheck(Function<String, Optional<byte[]>> files, Supplier<String> node) {
        this.files = files;
        this.node = node;
        this.pairs = new ServerPairs(files);
    }

    @Override
    public List<Finding> check() {
        return findings(Instant.now());
    }

    List<Finding> findings(Instant now) {
        var directory = "nodes/" + node.get();
        var selection = pairs.select(node.get());
        var served = selection.source() == ServerPairs.Source.COPY
                ? ServerPairs.copyPath(node.get())
                : directory + "/pveproxy-ssl.pem";
        var expiring = Stream.of(
                        check(
                                "pve-root-ca.pem",
                                true,
                                CA_NOTICE,
                                now,
                                "remove the file, run 'pvecm updatecerts' on each node, and give the new CA certificate to the clients"),
                        check(
                                directory + "/pve-ssl.pem",
                                false,
                                NODE_NOTICE,
                                now,
                                "run 'pvecm updatecerts' on that node; if the file is invalid, remove it first"),
                        selection.source() == ServerPairs.Source.NODE
                                ? Optional.<Finding>empty()
                                : check(
                                        served,
                                        false,
                                        CUSTOM_NOTICE,
                                        now,
                                        "install a new certificate and key, or remove both files to use the node certificate"))
                .flatMap(Optional::stream);
        return Stream.concat(expiring, selection.findings().stream()).toList();
    }

    private Optional<Finding> check(String path, boolean clusterWide, Duration notice, Instant now, String remedy) {
        return files.apply(path).flatMap(content -> {
            var name = path.equals(ServerPairs.copyPath(node.get()))
                    ? "the previous certificate, which is still in use,"
                    : "certificate " + path;
            var expiry = expiry(path, content).orElse(null);
            if (expiry == null) {
                return Optional.of(new Finding(Severity.CRITICAL, clusterWide, name + " is invalid", remedy));
            }
            var day = LocalDate.ofInstant(expiry, ZoneOffset.UTC);
            if (expiry.isBefore(now)) {
                return Optional.of(new Finding(Severity.CRITICAL, clusterWide, name + " expired on " + day, remedy));
            }
            return expiry.isBefore(now.plus(notice))
                    ? Optional.of(new Finding(Severity.WARNING, clusterWide, name + " expires on " + day, remedy))
                    : Optional.empty();
        });
    }

    /** Parses a file only when it has changed. */
    private Optional<Instant> expiry(String path, byte[] content) {
        var bytes = ByteBuffer.wrap(content);
        return parsed.compute(
                        path,
                        (_, known) -> known != null && known.content().equals(bytes)
                                ? known
                                : new Parsed(bytes, parse(content)))
                .expiry();
    }

    private static Optional<Instant> parse(byte[] content) {
        try {
            var certificate = Pem.certificates(content).stream()
                    .min(Comparator.comparing(each -> each.getBasicConstraints() >= 0)) // a chain may list a CA first
                    .orElseThrow();
            return Optional.of(certificate.getNotAfter().toInstant());
        } catch (CertificateException _) {
            return Optional.empty();
        }
    }
}
