package org.quorate.access.certificates;

import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.quorate.access.files.Pem;
import org.quorate.health.Finding;
import org.quorate.health.Severity;

/**
 * Selects the pair that a node serves. The choice depends only on replicated files, so it is the same after a restart, and the other
 * nodes pin the right fingerprint. Thread safe.
 */
final class ServerPairs {
    /** The origin of the served pair. */
    enum Source {
        /** {@code pveproxy-ssl.pem}. */
        CUSTOM,
        /** The copy of the last usable custom pair. */
        COPY,
        /** {@code pve-ssl.pem}. */
        NODE
    }

    /**
     * The choice for one node.
     *
     * @param pair empty if the node has no usable pair
     * @param customProblem why the custom pair is not usable; empty if it is usable or not installed
     * @param nodeProblem why the node's own pair is not usable; empty if it is usable or not created yet
     */
    record Selection(
            String node,
            Source source,
            Optional<ServerPair> pair,
            Optional<String> customProblem,
            Optional<String> nodeProblem) {
        List<Finding> findings() {
            var findings = new ArrayList<Finding>();
            var instead = pair.isEmpty()
                    ? ""
                    : source == Source.COPY
                            ? "; the previous certificate stays in use"
                            : "; pve-ssl.pem is used instead";
            customProblem.ifPresent(
                    problem -> findings.add(
                            new Finding(
                                    Severity.WARNING,
                                    false,
                                    problem + instead,
                                    "install a certificate with its unencrypted key, or remove pveproxy-ssl.pem and pveproxy-ssl.key")));
            nodeProblem.ifPresent(problem -> findings.add(new Finding(
                    pair.isEmpty() ? Severity.CRITICAL : Severity.WARNING,
                    false,
                    problem,
                    "remove pve-ssl.pem and pve-ssl.key, and run 'pvecm updatecerts' on that node")));
            if (source == Source.CUSTOM) {
                pair.orElseThrow()
                        .unrelated()
                        .forEach(certificate -> findings.add(new Finding(
                                Severity.WARNING,
                                false,
                                "nodes/" + node + "/pveproxy-ssl.pem: the certificate "
                                        + certificate.getSubjectX500Principal()
                                        + " is not part of the chain and is not served",
                                "remove it from the file, or add the missing intermediate certificate")));
            }
            return findings;
        }
    }

    /** Both parts are empty if the files do not exist. */
    private record Loaded(Optional<ServerPair> pair, Optional<String> problem) {
        static final Loaded ABSENT = new Loaded(Optional.empty(), Optional.empty());

        static Loaded failed(String problem) {
            return new Loaded(Optional.empty(), Optional.of(problem));
        }
    }

    private record Cached(List<ByteBuffer> content, Loaded loaded) {}

    private final Function<String, Optional<byte[]>> files;
    private final Map<String, Cached> cache = new ConcurrentHashMap<>();

    ServerPairs(Function<String, Optional<byte[]>> files) {
        this.files = files;
    }

    /** Returns the path of the copy of a node's last usable custom pair. It is one file, so that it changes atomically. */
    static String copyPath(String node) {
        return "nodes/" + node + "/pveproxy-ssl.last.key";
    }

    Selection select(String node) {
        var own = load("nodes/" + node + "/pve-ssl.pem", "nodes/" + node + "/pve-ssl.key");
        var certificatePath = "nodes/" + node + "/pveproxy-ssl.pem";
        var keyPath = "nodes/" + node + "/pveproxy-ssl.key";
        boolean hasKeyFile = files.apply(keyPath).isPresent();
        var custom = load(
                certificatePath,
                !hasKeyFile && files.apply(certificatePath).filter(Pem::hasKey).isPresent()
                        ? certificatePath
                        : keyPath);
        if (custom.pair().isPresent()) {
            return new Selection(node, Source.CUSTOM, custom.pair(), Optional.empty(), own.problem());
        }
        if (custom.problem().isPresent()) {
            var copy = load(copyPath(node), copyPath(node)).pair();
            return copy.isPresent()
                    ? new Selection(node, Source.COPY, copy, custom.problem(), own.problem())
                    : new Selection(node, Source.NODE, own.pair(), custom.problem(), own.problem());
        }
        // Removing one of the two files switches the custom pair off.
        var missing = hasKeyFile
                ? Optional.of(certificatePath + " is missing")
                : files.apply(certificatePath).map(_ -> keyPath + " is missing");
        return new Selection(node, Source.NODE, own.pair(), missing, own.problem());
    }

    /** Parses files only when they have changed, because each forwarded request needs a fingerprint. */
    private Loaded load(String certificatePath, String keyPath) {
        var certificate = files.apply(certificatePath).orElse(null);
        var key = files.apply(keyPath).orElse(null);
        if (certificate == null || key == null) {
            cache.remove(certificatePath);
            return Loaded.ABSENT;
        }
        var content = List.of(ByteBuffer.wrap(certificate), ByteBuffer.wrap(key));
        return cache.compute(
                        certificatePath,
                        (_, known) -> known != null && known.content().equals(content)
                                ? known
                                : new Cached(content, parse(certificatePath, certificate, keyPath, key)))
                .loaded();
    }

    private static Loaded parse(String certificatePath, byte[] certificateFile, String keyPath, byte[] keyFile) {
        var path = certificatePath;
        try {
            var certificates = Pem.certificates(certificateFile);
            path = keyPath;
            return new Loaded(Optional.of(ServerPair.of(Pem.key(keyFile), certificates)), Optional.empty());
        } catch (GeneralSecurityException e) {
            return Loaded.failed(path + " cannot be used: " + e.getMessage());
        }
    }
}
