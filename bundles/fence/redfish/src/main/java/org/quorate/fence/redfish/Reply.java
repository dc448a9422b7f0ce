package org.quorate.fence.redfish;

import java.net.http.HttpHeaders;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Optional;
import java.util.regex.Pattern;
import org.quorate.fence.redfish.RedfishException.Kind;

/**
 * An HTTP response.
 *
 * @param request method and path, for messages
 */
record Reply(String request, int status, HttpHeaders headers, String body) {
    static final int UNAUTHORIZED = 401;

    private static final Pattern STATE_MESSAGE =
            Pattern.compile("InvalidOperationForSystemState|ResourceInUse|ResourceInStandby|TemporarilyUnavailable");

    private static final Duration DEFAULT_RETRY = Duration.ofSeconds(1);
    private static final Duration MIN_RETRY = Duration.ofMillis(100);

    boolean succeeded() {
        return status / 100 == 2;
    }

    /** Returns whether the same request may succeed later. A BMC that is overloaded or restarting answers with any of these. */
    boolean isBusy() {
        return status == 429 || status == 500 || (status >= 502 && status <= 504);
    }

    /** Returns whether an action was refused because of the system's present state. An iLO reports that with status 400. */
    boolean isStateConflict() {
        return status == 409 || STATE_MESSAGE.matcher(body).find();
    }

    Optional<String> header(String name) {
        return headers.firstValue(name);
    }

    /** Returns the resource in a successful reply. */
    Document document() throws RedfishException {
        if (!succeeded()) {
            throw failure();
        }
        return Document.parse(body)
                .orElseThrow(() -> new RedfishException(
                        "the reply to " + request + " is not a Redfish resource; check ip, ipport and redfish_uri"));
    }

    RedfishException failure() {
        var remedy = switch (status) {
            case UNAUTHORIZED -> "; check the user name and the password";
            case 403 -> "; give the account the privilege to control power (role Operator)";
            case 404 -> "; check redfish_uri and systems_uri, and that Redfish is enabled";
            default -> "";
        };
        return new RedfishException(
                status >= 500 || isBusy() ? Kind.TRANSIENT : Kind.PERMANENT,
                request + " failed with HTTP " + status
                        + explanation().map(text -> " (" + text + ")").orElse("") + remedy);
    }

    /** An iLO sends only the identifier of a message, and iLO 4 spells its key differently. */
    private Optional<String> explanation() {
        var error = Document.parse(body).orElse(Document.EMPTY).get("error");
        var info =
                error.get("@Message.ExtendedInfo").items().stream().findFirst().orElse(Document.EMPTY);
        return info.get("Message")
                .text()
                .or(info.get("MessageId")::text)
                .or(info.get("MessageID")::text)
                .or(error.get("message")::text);
    }

    /** Returns how long to wait before repeating the request. A date counts from the BMC's clock, which is often wrong. */
    Duration retryAfter() {
        var value = header("Retry-After").orElse("");
        var wait = value.matches("[0-9]{1,18}")
                ? Duration.ofSeconds(Long.parseLong(value))
                : date(value)
                        .map(until -> Duration.between(
                                header("Date").flatMap(Reply::date).orElseGet(Instant::now), until))
                        .orElse(DEFAULT_RETRY);
        return wait.compareTo(MIN_RETRY) < 0 ? MIN_RETRY : wait;
    }

    private static Optional<Instant> date(String text) {
        try {
            return Optional.of(DateTimeFormatter.RFC_1123_DATE_TIME.parse(text, Instant::from));
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }
}
