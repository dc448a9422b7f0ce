package quorate.notifications.operations;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.quorate.access.Caller;
import org.quorate.pve.formats.FormatException;
import org.quorate.pve.formats.Values;
import org.quorate.spi.operation.Command;
import org.quorate.spi.operation.Inline;
import org.quorate.spi.operation.Operation;
import org.quorate.spi.operation.OperationContext;
import org.quorate.spi.operation.OperationException;
import org.quorate.spi.operation.OperationProvider;
import org.quorate.spi.operation.Reply;
import org.quorate.spi.operation.Route;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeException;
import quorate.notifications.config.ConfigProblems;
import quorate.notifications.config.Entry;
import quorate.notifications.config.NotificationConfig;
import quorate.notifications.config.Pair;
import quorate.notifications.config.Schema;

/** The operations on one section type, whose parameters are {@code K}. */
public abstract class EntryOperations<K extends Keys> implements OperationProvider {
    private static final String ALL = " /cluster/notifications/$PATH";
    private static final String ONE = ALL + "/{name}";

    private final ClusterTree tree;
    private final String type;

    /** A target or a matcher, without its secrets. */
    public record Shown(
            String name,
            String origin,
            Optional<String> digest,
            @Inline({"comment", "disable"}) Map<String, Object> keys)
            implements Reply {}

    EntryOperations(ClusterTree tree, String type) {
        this.tree = tree;
        this.type = type;
    }

    @Operation("List the $KINDs.")
    @Route("GET" + ALL)
    @Command("notification $TYPE list")
    @Allowed(Allowed.USERS)
    public List<Shown> list(Caller caller) throws TreeException {
        switch (type) {
            case Schema.MATCHER -> Access.requireAny(caller, Access.AUDIT, Access.MODIFY, Access.USE);
            case "webhook" -> Access.requireAny(caller, Access.AUDIT);
            default -> Access.requireAny(caller, Access.AUDIT, Access.MODIFY);
        }
        return NotificationConfig.read(tree).entries().values().stream()
                .filter(entry -> entry.type().equals(type))
                .map(entry -> shown(entry, Optional.empty()))
                .toList();
    }

    @Operation("Show one $KIND.")
    @Route("GET" + ONE)
    @Command("notification $TYPE show {name}")
    @Allowed(Allowed.USERS)
    public Shown show(OperationContext context, EntryName id) throws TreeException {
        Access.requireAny(context.caller(), Access.AUDIT, Access.MODIFY);
        var config = NotificationConfig.read(tree);
        var entry = require(config, id);
        return shown(
                context.isCommand() ? readable(entry) : entry,
                Optional.of(config.file().digest()));
    }

    @Operation("Add one $KIND.")
    @Route("POST" + ALL)
    @Command(value = "notification $TYPE add {name}", prompted = "$SECRET")
    @Allowed(value = Access.MODIFY, path = Access.PATH)
    public void create(OperationContext context, EntryName id, K keys)
            throws TreeException, FormatException, InterruptedException {
        authorize(context.caller());
        if (!id.name().matches("[A-Za-z][\\w-]+")) {
            throw OperationException.invalid(
                    "name", "must be a letter followed by one or more letters, digits, '_' and '-'");
        }
        new ConfigEditor(tree).update(config -> {
            if (config.entries().containsKey(id.name())) {
                throw OperationException.invalid(
                        "name", "'" + id.name() + "' already exists; targets and matchers need distinct names");
            }
            var empty = new Entry(type, id.name(), NotificationConfig.USER_CREATED, Map.of());
            return changed(context, config, id, changes(keys, empty, context.isCommand()));
        });
    }

    @Operation("Change one $KIND. A repeatable key loses its previous values.")
    @Route("PUT" + ONE)
    @Command(value = "notification $TYPE set {name}", prompted = "$SECRET")
    @Allowed(value = Access.MODIFY, path = Access.PATH)
    public void update(
            OperationContext context,
            EntryName id,
            K keys,
            @Field(value = "key to remove; may be repeated", optional = true) List<String> delete,
            @Field(value = "refuse the change unless the file still has this digest", longest = 64)
                    Optional<String> digest)
            throws TreeException, FormatException, InterruptedException {
        authorize(context.caller());
        new ConfigEditor(tree).update(config -> {
            if (digest.filter(
                            expected -> !expected.equalsIgnoreCase(config.file().digest()))
                    .isPresent()) {
                throw OperationException.conflict("detected modified configuration: " + NotificationConfig.FILE
                        + " has another digest; read it again and repeat the change");
            }
            var entry = require(config, id);
            var changes = changes(keys, entry, context.isCommand());
            for (var key : Values.list(String.join(",", delete))) {
                if (Schema.keys(type).type(key).isEmpty() && !entry.keys().containsKey(key)) {
                    throw OperationException.invalid("delete", "cannot delete '" + key + "': the key is unknown");
                }
                if (!changes.computeIfAbsent(key, _ -> List.of()).isEmpty()) {
                    throw OperationException.invalid("delete", "cannot set and delete '" + key + "' in one request");
                }
            }
            return changed(context, config, id, changes);
        });
    }

    @Operation("Remove one $KIND, or reset a built-in one.")
    @Route("DELETE" + ONE)
    @Command("notification $TYPE remove {name}")
    @Allowed(value = Access.MODIFY, path = Access.PATH)
    public void delete(EntryName id) throws TreeException, FormatException, InterruptedException {
        new ConfigEditor(tree).update(config -> {
            var entry = require(config, id);
            if (entry.origin().equals(NotificationConfig.BUILTIN)) {
                throw OperationException.invalid("name", "'" + id.name() + "' is built in; disable it instead");
            }
            var users = config.entries().values().stream()
                    .filter(other -> other.all("target").contains(id.name()))
                    .map(Entry::name)
                    .toList();
            if (!users.isEmpty() && !entry.isMatcher() && entry.origin().equals(NotificationConfig.USER_CREATED)) {
                throw OperationException.invalid(
                        "name",
                        "'" + id.name() + "' is in use; first remove it from the matchers " + String.join(", ", users));
            }
            return config.without(id.name());
        });
    }

    /** Returns the keys to write, in a mutable map. */
    Map<String, List<String>> changes(K keys, Entry current, boolean command) {
        return keys.given();
    }

    /** Returns an entry as a command shows it. */
    Entry readable(Entry entry) {
        return entry;
    }

    private void authorize(Caller caller) {
        if (!type.equals(Schema.MATCHER)) {
            Access.requireNetwork(caller);
        }
    }

    /** An entry that was already invalid can still be disabled, or corrected key by key. */
    private NotificationConfig changed(
            OperationContext context, NotificationConfig config, EntryName id, Map<String, List<String>> changes)
            throws FormatException {
        var next = config.with(type, id.name(), changes);
        var errors = new TreeMap<>(Schema.errors(require(next, id)));
        var before = Optional.ofNullable(config.entries().get(id.name()))
                .map(Schema::errors)
                .orElse(Map.of());
        errors.keySet().removeIf(key -> before.containsKey(key) && !changes.containsKey(key));
        changes.getOrDefault("target", List.of()).stream()
                .filter(name -> next.target(name).isEmpty())
                .forEach(name ->
                        errors.put("target", "'" + name + "' does not exist; see 'quorate notification targets'"));
        if (!errors.isEmpty()) {
            throw OperationException.invalid(errors);
        }
        ConfigProblems.warnings(require(next, id)).forEach(warning -> context.warn("warning: " + warning));
        return next;
    }

    private Entry require(NotificationConfig config, EntryName id) {
        return Optional.ofNullable(config.entries().get(id.name()))
                .filter(entry -> entry.type().equals(type))
                .orElseThrow(() -> OperationException.notFound(type + " '" + id.name() + "'"));
    }

    private Shown shown(Entry entry, Optional<String> digest) {
        var schema = Schema.keys(type);
        var keys = new TreeMap<String, Object>();
        schema.keys().stream()
                .filter(key -> !key.equals("password") && !entry.all(key).isEmpty())
                .forEach(key -> {
                    if (key.equals("secret")) {
                        keys.put(
                                key,
                                Pair.values(entry.all(key)).keySet().stream()
                                        .map(name -> "name=" + name)
                                        .toList());
                    } else if (Schema.REPEATABLE.contains(key)) {
                        keys.put(key, entry.all(key));
                    } else {
                        keys.putAll(schema.typed(Map.of(key, entry.get(key, ""))));
                    }
                });
        return new Shown(entry.name(), entry.origin(), digest, keys);
    }
}
