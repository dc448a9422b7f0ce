package org.quorate.fence.redfish;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.channels.UnresolvedAddressException;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import org.quorate.fence.redfish.RedfishException.Kind;

/** HTTPS to one origin. No link or redirect can lead a request elsewhere. */
final class Connection implements AutoCloseable {
    private static final int MAX_REPLY_BYTES = 1 << 20;
    private static final int MAX_REDIRECTS = 5;
    private static final Set<Integer> REDIRECTS = Set.of(301, 302, 307, 308);

    private final URI origin;
    private final CertificateCheck check;
    private final HttpClient client;
    private boolean established;

    Connection(URI origin, CertificateCheck check) {
        this.origin = origin;
        this.check = check;
        this.client = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .followRedirects(HttpClient.Redirect.NEVER)
                .proxy(HttpClient.Builder.NO_PROXY)
                .sslContext(check.context())
                .build();
    }

    /**
     * Sends a request and follows redirects.
     *
     * @param body JSON, or empty
     */
    Reply send(String method, String link, Map<String, String> headers, String body, Deadline deadline)
            throws RedfishException, InterruptedException {
        var uri = resolve(origin, link);
        for (int redirects = 0; redirects <= MAX_REDIRECTS; redirects++) {
            var request = HttpRequest.newBuilder(uri)
                    .header("Accept", "application/json")
                    .header("OData-Version", "4.0");
            headers.forEach(request::header);
            if (body.isEmpty()) {
                request.method(method, BodyPublishers.noBody());
            } else {
                request.method(method, BodyPublishers.ofString(body)).header("Content-Type", "application/json");
            }
            var reply = exchange(request.build(), deadline);
            var location = reply.header("Location");
            if (!REDIRECTS.contains(reply.status()) || location.isEmpty()) {
                return reply;
            }
            uri = resolve(uri, location.get());
        }
        throw new RedfishException(method + " " + link + " is redirected more than " + MAX_REDIRECTS + " times");
    }

    /** Returns whether the BMC has answered any request. */
    boolean wasEstablished() {
        return established;
    }

    private URI resolve(URI base, String link) throws RedfishException {
        URI uri;
        try {
            uri = base.resolve(link.replace(" ", "%20"));
        } catch (IllegalArgumentException e) {
            throw new RedfishException("the link '" + link + "' is not a valid URI");
        }
        if (!"https".equalsIgnoreCase(uri.getScheme())
                || !origin.getHost().equalsIgnoreCase(uri.getHost())
                || origin.getPort() != (uri.getPort() < 0 ? 443 : uri.getPort())) {
            throw new RedfishException("the BMC refers to another server, which receives no credentials: " + link
                    + "; if that is the BMC, set ip and ipport to it");
        }
        return uri;
    }

    private Reply exchange(HttpRequest request, Deadline deadline) throws RedfishException, InterruptedException {
        if (!deadline.left().isPositive()) {
            throw Deadline.expired();
        }
        var name = request.method() + " " + request.uri().getRawPath();
        var pending = client.sendAsync(request, BodyHandlers.limiting(BodyHandlers.ofString(UTF_8), MAX_REPLY_BYTES));
        try {
            var response = pending.get(deadline.left().toNanos(), TimeUnit.NANOSECONDS);
            established = true;
            return new Reply(name, response.statusCode(), response.headers(), response.body());
        } catch (TimeoutException e) {
            throw Deadline.expired();
        } catch (ExecutionException e) {
            throw explain(name, Objects.requireNonNullElse(e.getCause(), e));
        } finally {
            pending.cancel(true);
        }
    }

    private RedfishException explain(String request, Throwable failure) {
        var server = origin.getAuthority();
        var rejection = check.rejection();
        if (rejection.isPresent()) {
            return new RedfishException("the certificate of " + server + " " + rejection.get());
        }
        var causes = Stream.<Throwable>iterate(failure, Objects::nonNull, Throwable::getCause)
                .toList();
        var reason = Objects.requireNonNullElse(
                failure.getMessage(), failure.getClass().getSimpleName());
        if (causes.stream().anyMatch(UnresolvedAddressException.class::isInstance)) {
            return new RedfishException("unknown host " + origin.getHost());
        }
        if (failure instanceof ConnectException) {
            return new RedfishException(
                    Kind.TRANSIENT, "cannot connect to " + server + "; check ip, ipport and the network");
        }
        if (reason.contains("exceeds capacity")) {
            return new RedfishException("the reply to " + request + " is larger than 1 MiB");
        }
        if (established) {
            return new RedfishException(Kind.TRANSIENT, request + " failed: " + reason);
        }
        // The program's libraries accept some old ciphers and malformed replies that Java's refuse.
        return new RedfishException(
                Kind.UNSUPPORTED,
                causes.stream().anyMatch(SSLException.class::isInstance)
                        ? "the TLS handshake with " + server + " failed (" + reason
                                + "); check ipport, and enable TLS 1.2 with ECDHE or DHE on the BMC"
                        : request + " on " + server + " failed: " + reason);
    }

    @Override
    public void close() {
        client.shutdownNow();
    }
}
