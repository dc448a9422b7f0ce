package quorate.notifications.operations;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.spi.operation.OperationException;
import org.quorate.spi.operation.OperationProvider;
import org.quorate.spi.operation.Placeholders;
import org.quorate.spi.operation.Secret;
import org.quorate.spi.rest.Field;
import org.quorate.tree.ClusterTree;
import quorate.notifications.config.Entry;
import quorate.notifications.config.Pair;
import quorate.notifications.config.Schema;

/** Defines the targets that receive an HTTP request. Routes take Base64, as in Proxmox VE, and commands take plain text. */
@Component(service = OperationProvider.class)
@Placeholders({"TYPE=webhook", "PATH=endpoints/webhook", "KIND=webhook target", "SECRET=secret"})
public final class WebhookOperations extends EntryOperations<WebhookOperations.Parameters> {
    /** The keys of the section. The templates stay out of the audit log, because they often contain a token. */
    public record Parameters(
            @Secret @Field(value = "template of the URL; required for a new target", longest = 4096)
            Optional<String> url,

            @Field(
                    value = "HTTP method; required for a new target",
                    pattern = "post|put|get",
                    rule = "post, put or get")
            Optional<String> method,

            @Secret
            @Field(
                    value = "'NAME: TEMPLATE', or in a route name=NAME,value=BASE64; may be repeated",
                    optional = true,
                    longest = 4096)
            List<String> header,

            @Secret @Field(value = "template of the body; in a route as Base64", pattern = "(?s).*", longest = 32_768)
            Optional<String> body,

            @Secret
            @Field(
                    value = "NAME=VALUE for {{ secrets.NAME }}, or in a route name=NAME,value=BASE64",
                    optional = true,
                    longest = 4096)
            List<String> secret,

            Common common)
            implements Keys {}

    /** Creates the operations. */
    @Activate
    public WebhookOperations(@Reference ClusterTree tree) {
        super(tree, "webhook");
    }

    /** A command adds or replaces one secret. A route replaces all, but a name without a value keeps its secret. */
    @Override
    Map<String, List<String>> changes(Parameters keys, Entry current, boolean command) {
        var changes = keys.given();
        var secrets = new LinkedHashMap<String, String>();
        Pair.values(current.all("secret"))
                .forEach((name, value) -> secrets.put("name=" + name, Pair.format(name, value)));
        if (command) {
            convert(changes, "body", Pair::encode);
            convert(changes, "header", text -> stored("header", text, ": *", "'NAME: VALUE'"));
            changes.computeIfPresent("secret", (_, given) -> {
                given.forEach(text ->
                        secrets.put("name=" + text.split("=", 2)[0], stored("secret", text, "=", "NAME=VALUE")));
                return List.copyOf(secrets.values());
            });
        } else {
            convert(changes, "body", text -> text.replaceAll("\\s", ""));
            convert(changes, "secret", text -> secrets.getOrDefault(text, text));
        }
        return changes;
    }

    @Override
    Entry readable(Entry entry) {
        var keys = new TreeMap<>(entry.keys());
        if (Schema.errors(entry).isEmpty()) {
            convert(keys, "body", Pair::decode);
            convert(
                    keys,
                    "header",
                    text -> Pair.parse(text).name() + ": "
                            + Pair.parse(text).value().orElse(""));
        }
        return new Entry(entry.type(), entry.name(), entry.origin(), keys);
    }

    private static void convert(Map<String, List<String>> keys, String key, UnaryOperator<String> conversion) {
        keys.computeIfPresent(
                key, (_, values) -> values.stream().map(conversion).toList());
    }

    private static String stored(String key, String text, String separator, String form) {
        var parts = text.split(separator, 2);
        if (parts.length < 2 || !parts[0].matches("[\\w.-]+")) {
            throw OperationException.invalid(key, "must be " + form + "; a name has letters, digits, '_', '.' and '-'");
        }
        return Pair.format(parts[0], parts[1]);
    }
}
