package org.quorate.rest.request;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.SSLHandshakeException;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.component.annotations.ReferencePolicyOption;
import org.quorate.access.NodeCertificates;
import org.quorate.access.PinnedServer;
import org.quorate.config.KnownNodes;
import org.quorate.inventory.ClusterNode;
import org.quorate.inventory.NodeDirectory;
import org.quorate.node.NodeIdentity;
import org.quorate.node.mode.PassiveMode;
import org.quorate.rest.response.ErrorReply;
import org.quorate.rest.response.ForwardedBody;
import org.quorate.spi.operation.OperationException;
import org.quorate.status.ClusterStatus;

/**
 * Forwards a request to the node that it addresses. Each node publishes its address and is identified by its certificate. The target node
 * authenticates the caller again with the same ticket or token.
 */
@Component(service = NodeProxy.class)
public final class NodeProxy {
    /** The status key under which a node publishes the {@code HOST:PORT} of its API. */
    public static final String ADDRESS_KEY = "rest";

    /** Marks a forwarded request, which must not be forwarded again. */
    static final String FORWARDED = "Quorate-Passed-On";

    private static final List<String> COPIED_HEADERS =
            List.of(HttpHeaders.AUTHORIZATION, HttpHeaders.COOKIE, "CSRFPreventionToken");

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(90);

    private final NodeIdentity self;
    private final KnownNodes configured;
    private final ForwardingAddresses addresses = new ForwardingAddresses(System::nanoTime);
    private final ClusterStatus status;
    private final NodeCertificates certificates;
    private final Map<String, Peer> known = new ConcurrentHashMap<>();

    /** Optional, because the guards of all routes depend on this component. */
    @Reference(
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC,
            policyOption = ReferencePolicyOption.GREEDY)
    volatile @Nullable NodeDirectory directory;

    private record Peer(String fingerprint, HttpClient client) {}

    /** Completes a request that has its address and credentials, and sends it. */
    private interface Exchange {
        Response perform(HttpClient client, HttpRequest.Builder copy) throws IOException, InterruptedException;
    }

    /** Creates the proxy. */
    @Activate
    public NodeProxy(
            @Reference NodeIdentity self,
            @Reference KnownNodes configured,
            @Reference ClusterStatus status,
            @Reference NodeCertificates certificates) {
        this.configured = configured;
        this.self = self;
        this.status = status;
        this.certificates = certificates;
    }

    @Deactivate
    void close() {
        known.values().forEach(peer -> peer.client().shutdownNow());
    }

    /**
     * Returns the response of the named node; empty if that is this node.
     *
     * @param form the parameters of a request that has a body
     */
    Optional<Response> forward(ContainerRequestContext request, String name, byte[] form) {
        return route(request, name, query(request), (client, copy) -> {
            if (form.length > 0) {
                copy.header(HttpHeaders.CONTENT_TYPE, RequestBody.FORM);
            }
            copy.timeout(RESPONSE_TIMEOUT)
                    .method(
                            request.getMethod(),
                            form.length == 0 ? BodyPublishers.noBody() : BodyPublishers.ofByteArray(form));
            return relayed(client.send(copy.build(), BodyHandlers.ofByteArray()));
        });
    }

    /** Forwards a file as the whole body, with all parameters in the query. */
    Optional<Response> forwardUpload(
            ContainerRequestContext request, String name, Map<String, List<String>> parameters, Upload upload) {
        return route(
                request,
                name,
                "?" + new String(RequestBody.form(parameters), UTF_8),
                (client, copy) -> relayed(upload.forward(client, copy, RESPONSE_TIMEOUT)));
    }

    Optional<Response> forwardWebSocket(ContainerRequestContext request, String name) {
        return route(
                request,
                name,
                query(request),
                (client, copy) -> Upgrades.forward(
                        request, client, copy.timeout(RESPONSE_TIMEOUT).build()));
    }

    private static String query(ContainerRequestContext request) {
        var query = request.getUriInfo().getRequestUri().getRawQuery();
        return query == null ? "" : "?" + query;
    }

    /** Nodes up to release 0.3.0 reply with plain text or HTML while their API starts or stops. */
    private static Response relayed(HttpResponse<byte[]> response) {
        var type = response.headers().firstValue(HttpHeaders.CONTENT_TYPE).orElse("");
        var body = response.body();
        if (type.startsWith("text/") && response.statusCode() >= Response.Status.BAD_REQUEST.getStatusCode()) {
            body = ErrorReply.json(
                            type.startsWith("text/plain")
                                    ? new String(body, UTF_8).strip()
                                    : "the node's HTTP server has failed; see its log")
                    .getBytes(UTF_8);
        }
        return Response.status(response.statusCode())
                .header(
                        HttpHeaders.RETRY_AFTER,
                        response.headers().firstValue(HttpHeaders.RETRY_AFTER).orElse(null))
                .entity(new ForwardedBody(body))
                .build();
    }

    private Optional<Response> route(ContainerRequestContext request, String name, String query, Exchange exchange) {
        var node = remoteNode(name);
        if (node.isPresent() && request.getHeaderString(FORWARDED) != null) {
            throw new OperationException(
                    OperationException.Kind.UNREACHABLE, "this node is " + self.name() + ", not " + name);
        }
        return node.map(target -> send(request, target, query, exchange));
    }

    /** Returns the name that an alias of this node stands for. A node that really has that name keeps it. */
    String resolveAlias(String alias) {
        var nodes = directory;
        return nodes != null && nodes.find(alias).isPresent() ? alias : self.name();
    }

    /** Looks up the named node; empty if that is this node. */
    Optional<ClusterNode> remoteNode(String name) {
        var nodes = directory;
        if (nodes != null) {
            var node = nodes.find(name).orElseThrow(() -> OperationException.notFound("node '" + name + "'"));
            return node.local() ? Optional.empty() : Optional.of(node);
        }
        if (self.name().equals(name)) {
            return Optional.empty();
        }
        throw new OperationException(
                OperationException.Kind.UNAVAILABLE,
                "cannot look up node " + name + "; start the bundle org.quorate.inventory on " + self.name());
    }

    private Response send(ContainerRequestContext request, ClusterNode node, String query, Exchange exchange) {
        var published = status.value(node.nodeId(), ADDRESS_KEY)
                .map(value -> new String(value, UTF_8))
                .orElseThrow(() -> new OperationException(
                        OperationException.Kind.UNREACHABLE,
                        node.name() + " is offline or has no REST API"
                                + (PassiveMode.isBelowProxmox()
                                        ? "; it needs quorate-pve, and QUORATE_REST=8007 in /etc/default/quorate"
                                        : "")));
        var fingerprint = certificates
                .fingerprint(node.name())
                .orElseThrow(() -> new OperationException(
                        OperationException.Kind.UNREACHABLE, node.name() + " has no certificate"));
        var client = known.compute(node.name(), (_, before) -> current(before, fingerprint))
                .client();
        var candidates = addresses.of(published, node.address(), links(node));
        for (var address : candidates) {
            if (!address.equals(candidates.getLast()) && !addresses.isReachable(address, CONNECT_TIMEOUT)) {
                continue;
            }
            try {
                return exchange.perform(client, copy(request, address, query));
            } catch (ConnectException | HttpConnectTimeoutException | SSLHandshakeException _) {
                addresses.failed(address); // the node has not received the request, so it can be sent again
            } catch (IOException _) {
                addresses.failed(address);
                throw new OperationException(
                        OperationException.Kind.UNREACHABLE, node.name() + " is not responding at " + address);
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
                throw new OperationException(OperationException.Kind.UNREACHABLE, "this node is shutting down");
            }
        }
        throw new OperationException(
                OperationException.Kind.UNREACHABLE,
                node.name() + " is not responding at " + String.join(", ", candidates));
    }

    private List<String> links(ClusterNode node) {
        return configured.members().nodes().stream()
                .filter(entry -> entry.nodeId() == node.nodeId())
                .flatMap(entry -> entry.addresses().values().stream())
                .map(link -> link.getAddress().getHostAddress())
                .toList();
    }

    private static HttpRequest.Builder copy(ContainerRequestContext request, String address, String query) {
        var path = request.getUriInfo().getRequestUri().getRawPath();
        var forwarded = HttpRequest.newBuilder(URI.create("https://" + address + path + query))
                .header(FORWARDED, "1");
        for (var name : COPIED_HEADERS) {
            var value = request.getHeaderString(name);
            if (value != null) {
                forwarded.header(name, value);
            }
        }
        return forwarded;
    }

    /** Replaces the client if the certificate of the node has changed. */
    private static Peer current(@Nullable Peer before, String fingerprint) {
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
                    .connectTimeout(CONNECT_TIMEOUT)
                    .sslContext(context)
                    .build();
            return new Peer(fingerprint, client);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this Java runtime does not support TLS", e);
        }
    }
}
