package org.quorate.fence.redfish;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Duration;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.fence.redfish.RedfishException.Kind;

/** Authenticated requests: in a Redfish session if the BMC grants one, otherwise with Basic authentication. */
final class Session implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(Session.class.getName());
    private static final String TOKEN = "X-Auth-Token";

    /** Available even after the deadline. The node waits one second longer than the timeout. */
    private static final long MIN_LOGOUT_MILLIS = 800;

    private static final long MAX_LOGOUT_MILLIS = 5000;
    private static final Duration MIN_REQUEST_TIMEOUT = Duration.ofSeconds(3);
    private static final Duration RETRY_PAUSE = Duration.ofSeconds(1);

    private final Connection connection;
    private final Parameters parameters;
    private final Deadline deadline;

    private Map<String, String> credentials = Map.of();
    private Optional<String> collection = Optional.empty();
    private Optional<String> location = Optional.empty();
    private boolean renewed;
    private Duration requestTimeout;

    Session(Connection connection, Parameters parameters, Deadline deadline) {
        this.connection = connection;
        this.parameters = parameters;
        this.deadline = deadline;
        this.requestTimeout = Collections.max(List.of(deadline.left().dividedBy(6), MIN_REQUEST_TIMEOUT));
    }

    /** Logs in, and returns the reply for the service root. */
    Reply open() throws RedfishException, InterruptedException {
        var root = send("GET", parameters.root(), "");
        if (root.status() == Reply.UNAUTHORIZED) {
            credentials = basic();
            return send("GET", parameters.root(), "");
        }
        collection = Document.parse(root.body())
                .flatMap(document -> document.get("Links").get("Sessions").link());
        login();
        return root;
    }

    /** A BMC has few session slots, and fencing must not fail because all are in use. */
    private void login() throws RedfishException, InterruptedException {
        credentials = basic();
        if (collection.isEmpty()) {
            return;
        }
        var account = Document.format(Map.of("UserName", parameters.user(), "Password", parameters.password()));
        Reply reply;
        try {
            reply = request("POST", collection.get(), Map.of(), account);
        } catch (RedfishException e) {
            if (e.kind() == Kind.TIMEOUT) {
                throw e;
            }
            return; // a lasting problem is reported by the next request
        }
        if (reply.status() == Reply.UNAUTHORIZED) {
            // A second attempt with the same password would bring the account closer to a lockout.
            throw reply.failure();
        }
        if (reply.succeeded()) {
            reply.header(TOKEN)
                    .filter(token -> token.matches("[!-~]+"))
                    .ifPresent(token -> credentials = Map.of(TOKEN, token));
            // Behind a port forwarding, the BMC names an origin that is not ours, so only the path is used.
            location = reply.header("Location")
                    .or(() -> Document.parse(reply.body()).flatMap(Document::link))
                    .map(link -> link.replaceFirst("(?i)^https?://[^/]*", ""));
        }
    }

    private Map<String, String> basic() {
        var account = (parameters.user() + ":" + parameters.password()).getBytes(UTF_8);
        return Map.of("Authorization", "Basic " + Base64.getEncoder().encodeToString(account));
    }

    Document get(String link) throws RedfishException, InterruptedException {
        return send("GET", link, "").document();
    }

    /** Sends an idempotent request. Waits while the BMC is busy, and replaces an expired session once. */
    Reply send(String method, String link, String body) throws RedfishException, InterruptedException {
        while (true) {
            var reply = sendUntilAnswered(method, link, body);
            if (reply.status() == Reply.UNAUTHORIZED && credentials.containsKey(TOKEN) && !renewed) {
                renewed = true;
                logout();
                login();
            } else if (reply.isBusy()) {
                var wait = reply.retryAfter();
                if (wait.compareTo(deadline.left()) >= 0) {
                    throw new RedfishException(reply.failure().getMessage()
                            + (reply.header("Retry-After").isEmpty()
                                    ? "; the BMC did not recover within the timeout"
                                    : "; the BMC is busy for another " + Math.max(1, wait.toSeconds())
                                            + " s, which exceeds the timeout"));
                }
                deadline.pause(wait);
            } else {
                return reply;
            }
        }
    }

    /**
     * Repeats a request whose connection fails. A BMC may close an idle connection just as it is reused, or restart its web server. One
     * that was never reached gets two attempts, so that the next level is not delayed.
     */
    private Reply sendUntilAnswered(String method, String link, String body)
            throws RedfishException, InterruptedException {
        for (boolean first = true; ; first = false) {
            try {
                return request(method, link, credentials, body);
            } catch (RedfishException e) {
                boolean again =
                        first || (connection.wasEstablished() && deadline.left().compareTo(RETRY_PAUSE) > 0);
                if (e.kind() != Kind.TRANSIENT || !again) {
                    throw e;
                }
                deadline.pause(first ? Duration.ZERO : RETRY_PAUSE);
            }
        }
    }

    /** Repeats a request that is not answered in time. The time doubles, so that a BMC that is merely slow still succeeds. */
    private Reply request(String method, String link, Map<String, String> headers, String body)
            throws RedfishException, InterruptedException {
        while (requestTimeout.compareTo(deadline.left()) < 0) {
            try {
                return connection.send(method, link, headers, body, Deadline.after(requestTimeout));
            } catch (RedfishException e) {
                if (e.kind() != Kind.TIMEOUT) {
                    throw e;
                }
                requestTimeout = requestTimeout.multipliedBy(2);
            }
        }
        return connection.send(method, link, headers, body, deadline);
    }

    /** A failure is only logged, because it does not change the result of the action. */
    private void logout() throws InterruptedException {
        if (location.isEmpty()) {
            return;
        }
        var limit = Deadline.after(
                Duration.ofMillis(Math.clamp(deadline.left().toMillis() / 4, MIN_LOGOUT_MILLIS, MAX_LOGOUT_MILLIS)));
        try {
            delete(location.get(), limit);
        } catch (RedfishException e) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "cannot close the Redfish session on " + parameters.address()
                            + "; it remains until the BMC expires it");
        }
        location = Optional.empty();
    }

    private void delete(String link, Deadline limit) throws RedfishException, InterruptedException {
        for (boolean first = true; ; first = false) {
            try {
                var reply = connection.send("DELETE", link, credentials, "", limit);
                if (reply.succeeded() || reply.status() == Reply.UNAUTHORIZED || reply.status() == 404) {
                    return;
                }
                if (!reply.isBusy() || reply.retryAfter().compareTo(limit.left()) >= 0) {
                    throw reply.failure();
                }
                limit.pause(reply.retryAfter());
            } catch (RedfishException e) {
                if (!first || e.kind() != Kind.TRANSIENT) {
                    throw e;
                }
            }
        }
    }

    /** Logs out, also after a timeout or an interrupt. */
    @Override
    public void close() {
        boolean interrupted = Thread.interrupted();
        try {
            logout();
        } catch (InterruptedException e) {
            interrupted = true;
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
