package org.quorate.plugins.repository;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateFactory;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.zip.GZIPInputStream;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.TrustManager;
import javax.xml.stream.XMLStreamException;
import org.osgi.framework.Version;
import org.quorate.access.SecretMask;
import org.quorate.input.Excerpt;
import org.quorate.input.LimitedInput;
import org.quorate.plugin.PluginException;
import org.quorate.plugin.Plugins;
import org.quorate.plugins.repository.RepositoryIndex.Resource;
import org.quorate.plugins.rollout.Artifact;
import org.quorate.support.TrustedCertificates;

/** A directory or an HTTPS server with plugins. All methods block. */
public final class Repository {
    private static final int MAX_INDEX_BYTES = 8 << 20;
    private static final int MAX_QUOTE_CHARS = 400;
    private static final int TIMEOUT_MILLIS = 30_000;
    private static final String UNSUPPORTED_URL =
            "only https:// URLs without a user name are supported; use HTTPS, or copy the files to a directory";

    /** By version, but a qualifier such as rc1 precedes the release. */
    private static final Comparator<Resource> NEWEST = Comparator.comparing(
            Resource::version,
            Comparator.comparing(Version::getMajor)
                    .thenComparing(Version::getMinor)
                    .thenComparing(Version::getMicro)
                    .thenComparing(version -> version.getQualifier().isEmpty())
                    .thenComparing(Version::getQualifier));

    private final String location;
    private final URI index;
    private final Optional<String> caFile;

    /**
     * Checks the syntax of a location.
     *
     * @param location the path or HTTPS URL of an index, or of its directory
     * @param caFile the PEM file of the CAs that replace those of the Java runtime
     */
    public Repository(String location, Optional<String> caFile) throws PluginException {
        this.location = location;
        this.caFile = caFile;
        // The errors of URI and URL would quote a part of the password.
        if (location.contains("@") && !SecretMask.text(location).equals(location)) {
            throw failure(UNSUPPORTED_URL);
        }
        var full = location.matches(".*\\.xml(\\.gz)?")
                ? location
                : location.replaceFirst("/?$", "/") + RepositoryIndex.FILE;
        try {
            this.index = full.contains(":/") ? URI.create(full) : Path.of(full).toUri();
        } catch (IllegalArgumentException e) {
            throw failure(e.getMessage() + "; give a directory or an https:// URL");
        }
    }

    /** Returns whether an argument has the form {@code NAME[@VERSION]}, and does not look like a file. */
    public static boolean isName(String argument) {
        return argument.matches("[\\w-][\\w.-]*(@[\\w.-]+)?") && !argument.matches("(?i).*\\.(jar|zip)");
    }

    /** Returns a version of a plugin, by default the highest. */
    public Resource find(String name, Optional<String> version) throws PluginException {
        var all = resources();
        var named =
                all.stream().filter(resource -> resource.name().equals(name)).toList();
        var found = named.stream()
                .filter(resource -> version.isEmpty()
                        || (resource.version() + ".")
                                .startsWith(version.get().replaceFirst("^([\\d.]+)-", "$1.") + "."))
                .max(NEWEST);
        if (found.isEmpty()) {
            var offered = (named.isEmpty()
                            ? all.stream().map(Resource::name)
                            : named.stream().map(Resource::toString))
                    .distinct()
                    .collect(Collectors.joining(", "));
            throw failure(
                    "it has no " + name + version.map(wanted -> " " + wanted).orElse("")
                            + (offered.isEmpty() ? "" : ", only " + Excerpt.of(offered, MAX_QUOTE_CHARS))
                            + "; check the name, or give --repository or the path of a file");
        }
        if (!Artifact.isDigest(found.get().sha256()) || found.get().url().isEmpty()) {
            throw failure(
                    found.get() + " has no SHA-256 digest or no URL; create the index with 'quorate plugin index'");
        }
        if (found.get().bytes() > Plugins.MAX_JAR_BYTES) {
            throw failure(found.get() + " is larger than the maximum of " + (Plugins.MAX_JAR_BYTES >> 20) + " MiB");
        }
        return found.get();
    }

    private List<Resource> resources() throws PluginException {
        try {
            if (isLocal(index) && Files.notExists(Path.of(index)) && Files.isDirectory(Path.of(location))) {
                return RepositoryIndex.scan(Path.of(location));
            }
            try (var raw = open(index);
                    var in = index.getPath().endsWith(".gz") ? new GZIPInputStream(raw) : raw) {
                var content = in.readNBytes(MAX_INDEX_BYTES + 1);
                if (content.length > MAX_INDEX_BYTES) {
                    throw failure("the index is larger than the maximum of " + (MAX_INDEX_BYTES >> 20)
                            + " MiB; remove old versions from it");
                }
                return RepositoryIndex.parse(content);
            }
        } catch (IOException | IllegalArgumentException e) {
            throw unreadable("the index", e);
        } catch (XMLStreamException e) {
            throw failure("the index is invalid ("
                    + Excerpt.of(String.valueOf(e.getMessage()).replace('\n', ' '), MAX_QUOTE_CHARS)
                    + "); create it with 'quorate plugin index'");
        }
    }

    /** Opens the file of a resource. The caller must limit what it reads, and compare the digest. */
    public InputStream content(Resource resource) throws PluginException {
        try {
            return open(index.resolve(resource.url()));
        } catch (IOException | IllegalArgumentException e) {
            throw unreadable(Excerpt.of(resource.url(), MAX_QUOTE_CHARS), e);
        }
    }

    private static boolean isLocal(URI uri) {
        return "file".equals(uri.getScheme());
    }

    /** The connection follows redirects only to other HTTPS URLs. */
    private InputStream open(URI uri) throws IOException, PluginException {
        if (isLocal(index) && isLocal(uri)) {
            if (!Files.isRegularFile(Path.of(uri))) {
                throw new IOException(Path.of(uri) + " is not a file on this node");
            }
            return Files.newInputStream(Path.of(uri));
        }
        if (!"https".equalsIgnoreCase(uri.getScheme()) || uri.getUserInfo() != null) {
            throw failure(UNSUPPORTED_URL);
        }
        var connection = (HttpsURLConnection) uri.toURL().openConnection();
        connection.setConnectTimeout(TIMEOUT_MILLIS);
        connection.setReadTimeout(TIMEOUT_MILLIS);
        if (caFile.isPresent()) {
            connection.setSSLSocketFactory(trusting(caFile.get()).getSocketFactory());
        }
        int status = connection.getResponseCode();
        if (status != HttpURLConnection.HTTP_OK) {
            connection.disconnect();
            throw new IOException("HTTP status " + status);
        }
        return connection.getInputStream();
    }

    private static SSLContext trusting(String file) throws PluginException {
        try {
            var pem = new ByteArrayInputStream(LimitedInput.text(Path.of(file)).getBytes(UTF_8));
            var certificates = CertificateFactory.getInstance("X.509").generateCertificates(pem);
            var context = SSLContext.getInstance("TLS");
            context.init(null, new TrustManager[] {TrustedCertificates.only(certificates)}, null);
            return context;
        } catch (IOException | GeneralSecurityException e) {
            throw new PluginException(
                    "cannot read certificates from " + file + " (" + e + "); give a PEM file on this node");
        }
    }

    private PluginException unreadable(String subject, Exception e) {
        if (String.valueOf(e.getMessage()).contains("trustAnchors")) {
            return failure(
                    "this node trusts no CA; install ca-certificates and restart it, or give the CA with --cacert");
        }
        return failure("cannot read " + subject + " (" + (e instanceof UnknownHostException ? "unknown host " : "")
                + e.getMessage() + "); "
                + (e instanceof SSLException ? "give the server's CA with --cacert" : "check the location"));
    }

    private PluginException failure(String problem) {
        return new PluginException("repository " + SecretMask.text(location) + ": " + problem);
    }
}
