package quorate.notifications.config;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import java.net.URLEncoder;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import quorate.notifications.core.Notification;

/** Fills in the expressions of a webhook's URL, headers and body. The syntax is that of Proxmox VE, without blocks. */
public final class Template {
    private static final Pattern EXPRESSION = Pattern.compile("\\{\\{(?:\\{([^{}]*+)}}}|([^{}]*+)}})?");
    private static final Pattern CALL = Pattern.compile(
            "(?:(url-encode|escape|json)\\s+)?(?:(title|message|severity|timestamp|fields)|(fields|secrets)\\.\\[?([\\w.-]+)]?)");
    private static final Gson JSON = new GsonBuilder().disableHtmlEscaping().create();

    private final Map<String, Object> values;
    private final Map<String, String> fields;
    private final Map<String, String> secrets;

    /** Prepares the values of a message. */
    public Template(Notification message, Map<String, String> secrets) {
        this.fields = message.topic().fields();
        this.secrets = secrets;
        this.values = Map.of(
                "title",
                message.title(),
                "message",
                message.text(),
                "severity",
                message.topic().level(),
                "timestamp",
                message.time() / 1000,
                "fields",
                fields);
    }

    /**
     * Replaces each expression. Its value is not searched for further expressions.
     *
     * @param quote applies to a value of the message that has no helper; a secret without a helper is inserted as it is
     * @throws IllegalArgumentException for an unsupported expression or an unknown secret
     */
    public String render(String template, UnaryOperator<String> quote) {
        return EXPRESSION.matcher(template).replaceAll(found -> {
            var expression = found.group(1) == null ? found.group(2) : found.group(1);
            return Matcher.quoteReplacement(
                    evaluate(expression == null ? "" : expression.strip(), found.start(), quote));
        });
    }

    private String evaluate(String expression, int offset, UnaryOperator<String> quote) {
        var call = CALL.matcher(expression);
        if (!call.matches()) {
            throw new IllegalArgumentException(
                    "has an unsupported expression at character " + (offset + 1)
                            + "; write {{ [url-encode|escape|json] title|message|severity|timestamp|fields.NAME|secrets.NAME }}");
        }
        boolean secret = "secrets".equals(call.group(3));
        var name = call.group(4);
        Object value =
                name == null ? values.get(call.group(2)) : secret ? secrets.get(name) : fields.getOrDefault(name, "");
        if (value == null) {
            throw new IllegalArgumentException(
                    "uses the secret '" + name + "', which is not set; add it to the target");
        }
        return switch (Objects.requireNonNullElse(call.group(1), "")) {
            case "url-encode" -> urlEncode(value.toString());
            case "escape" -> escape(value.toString());
            case "json" -> JSON.toJson(value);
            default -> secret ? value.toString() : quote.apply(value.toString());
        };
    }

    /** Quotes text for any part of a URL or a form. */
    public static String urlEncode(String text) {
        return URLEncoder.encode(text, UTF_8).replace("+", "%20");
    }

    /** Quotes text for the inside of a JSON string. */
    public static String escape(String text) {
        var string = JSON.toJson(text);
        return string.substring(1, string.length() - 1);
    }
}
