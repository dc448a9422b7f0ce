package org.quorate.rest.request;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.quorate.access.NodeCertificates;
import org.quorate.access.PinnedServer;
import org.quorate.config.ClusterMembers.ResolvedNode;
import org.quorate.config.KnownNodes;
import org.quorate.rest.response.Received;
import org.quorate.rest.response.Refused;
import org.quorate.status.ClusterStatus;

/**
 * Passes requests on to the node that they are about. Each node publishes where it listens, and is known by its certificate. The other node
 * finds out itself who calls, by the same ticket or token.
 */
@Component(service = Neighbours.class)
public final class Neighbours {
    /** Among the values of a node: {@code HOST:PORT} of its API. */
    public static final String PLACE = "rest";

    /** Says that a request was passed on already. */
    private static final String PASSED_ON = "Quorate-Passed-On";

    private static final List<String> KEPT =
            List.of(HttpHeaders.AUTHORIZATION, HttpHeaders.COOKIE, "CSRFPreventionToken");

    private static final Duration CONNECT = Duration.ofSeconds(5);
    private static final Duration ANSWER = Duration.ofSeconds(90);

    /** What Proxmox VE answers if it cannot reach the node. */
    private static final int UNREACHABLE = 595;

    private final KnownNodes nodes;
    private final ClusterStatus status;
    private final NodeCertificates certificates;
    private final Map<String, Neighbour> known = new ConcurrentHashMap<>();

    private record Neighbour(String fingerprint, HttpClient client) {}

    /** Those of this cluster. */
    @Activate
    public Neighbours(
            @Reference KnownNodes nodes, @Reference ClusterStatus status, @Reference NodeCertificates certificates) {
        this.nodes = nodes;
        this.status = status;
        this.certificates = certificates;
    }

    @Deactivate
    void close() {
        known.values().forEach(neighbour -> neighbour.client().shutdownNow());
    }

    /**
     * What the node answers; empty if it is this one.
     *
     * @param form the parameters of a request that has a body
     */
    Optional<Response> answer(ContainerRequestContext request, String name, byte[] form) {
        var members = nodes.members();
        if (members.local().name().equals(name)) {
            return Optional.empty();
        }
        var node = members.nodes().stream()
                .filter(member -> member.name().equals(name))
                .findFirst()
                .orElseThrow(() -> Refused.wrong("node", "there is no node " + name));
        if (request.getHeaderString(PASSED_ON) != null) {
            throw new Refused(UNREACHABLE, "this node is " + members.local().name() + ", not " + name);
        }
        return Optional.of(ask(request, node, form));
    }

    private Response ask(ContainerRequestContext request, ResolvedNode node, byte[] form) {
        var place = status.value(node.nodeId(), PLACE)
                .map(value -> new String(value, UTF_8))
                .orElseThrow(() -> new Refused(UNREACHABLE, node.name() + " is offline or has no REST API"));
        var fingerprint = certificates
                .fingerprint(node.name())
                .orElseThrow(() -> new Refused(UNREACHABLE, node.name() + " has no certificate"));
        var uri = request.getUriInfo().getRequestUri();
        var query = uri.getRawQuery() == null ? "" : "?" + uri.getRawQuery();
        var passed = HttpRequest.newBuilder(URI.create("https://" + place + uri.getRawPath() + query))
                .timeout(ANSWER)
                .header(PASSED_ON, "1")
                .method(
                        request.getMethod(),
                        form.length == 0 ? BodyPublishers.noBody() : BodyPublishers.ofByteArray(form));
        if (form.length > 0) {
            passed.header(HttpHeaders.CONTENT_TYPE, RequestBody.FORM);
        }
        for (var name : KEPT) {
            var value = request.getHeaderString(name);
            if (value != null) {
                passed.header(name, value);
            }
        }
        try {
            var answer = known.compute(node.name(), (_, before) -> current(before, fingerprint))
                    .client()
                    .send(passed.build(), BodyHandlers.ofByteArray());
            return Response.status(answer.statusCode())
                    .entity(new Received(answer.body()))
                    .build();
        } catch (IOException e) {
            throw new Refused(UNREACHABLE, node.name() + " is not responding at " + place);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new Refused(UNREACHABLE, "this node is shutting down");
        }
    }

    /** A node that got another certificate is another server. */
    private static Neighbour current(@Nullable Neighbour before, String fingerprint) {
        if (before != null && before.fingerprint().equals(fingerprint)) {
            return before;
        }
        if (before != null) {
            before.client().shutdown();
        }
        try {
            var context = new PinnedServer(Optional.of(fingerprint)).context();
            var client = HttpClient.newBuilder()
                    .version(HttpClient.Version.HTTP_1_1)
                    .connectTimeout(CONNECT)
                    .sslContext(context)
                    .build();
            return new Neighbour(fingerprint, client);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this Java runtime does not support TLS", e);
        }
    }
}
