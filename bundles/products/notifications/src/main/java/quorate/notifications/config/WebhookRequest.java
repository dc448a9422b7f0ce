package quorate.notifications.config;

import java.net.URI;
import java.net.http.HttpRequest;
import java.util.Locale;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import quorate.notifications.core.Excerpt;
import quorate.notifications.core.Notification;

/** Builds the HTTP request of a webhook. The methods throw an {@link IllegalArgumentException}, without secrets, for an invalid key. */
public final class WebhookRequest {
    private static final String CONTENT_TYPE = "Content-Type";
    private static final Pattern JSON_START = Pattern.compile("\\s*(\\[\\s*)?\\{\\s*\"");
    private static final String DEFAULT_TYPE = "text/plain; charset=utf-8";

    private final Entry target;
    private final Template template;
    private final HttpRequest.Builder request = HttpRequest.newBuilder();
    private String contentType = "";

    WebhookRequest(Entry target, Notification message) {
        this.target = target;
        this.template = new Template(message, Pair.values(target.all("secret")));
        request.header("X-Quorate-Notification", message.id());
    }

    /** Returns the request for a message. */
    public static HttpRequest.Builder of(Entry target, Notification message) {
        var parts = new WebhookRequest(target, message);
        parts.url(target.get("url", ""));
        target.all("header").forEach(parts::header);
        parts.body(target.get("body", ""));
        return parts.request;
    }

    void url(String value) {
        var url = template.render(value, Template::urlEncode);
        try {
            request.uri(URI.create(url));
        } catch (IllegalArgumentException _) {
            throw new IllegalArgumentException(
                    "must be an http or https URL; use url-encode for a value with special characters");
        }
        if (URI.create(url).getRawUserInfo() != null) {
            throw new IllegalArgumentException("must not contain a user name; use the header Authorization");
        }
    }

    void header(String value) {
        var header = Pair.parse(value);
        var text = Excerpt.oneLine(template.render(header.value().orElse(""), UnaryOperator.identity()), 8000)
                .replaceAll("[^ -~]", "?");
        try {
            request.header(header.name(), text);
        } catch (IllegalArgumentException _) {
            throw new IllegalArgumentException(header.name() + " is set by the HTTP client; remove it");
        }
        if (header.name().equalsIgnoreCase(CONTENT_TYPE)) {
            contentType = text.toLowerCase(Locale.ROOT);
        }
    }

    void body(String value) {
        var body = Pair.decode(value);
        boolean json = contentType.contains("json") || JSON_START.matcher(body).lookingAt();
        if (contentType.isEmpty() && !body.isEmpty()) {
            request.header(CONTENT_TYPE, json ? "application/json" : DEFAULT_TYPE);
        }
        UnaryOperator<String> quote = json
                ? Template::escape
                : contentType.contains("urlencoded") ? Template::urlEncode : UnaryOperator.identity();
        request.method(
                target.get("method", "").equals("get")
                        ? "GET"
                        : target.get("method", "").equals("put") ? "PUT" : "POST",
                HttpRequest.BodyPublishers.ofString(template.render(body, quote)));
    }
}
