package org.quorate.firewall.operations;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.quorate.filter.Firewall;
import org.quorate.filter.FirewallProblem;
import org.quorate.node.demand.Demands;
import org.quorate.pve.edit.ConfigFiles;
import org.quorate.pve.edit.DigestParameter;
import org.quorate.pve.edit.UpdateParameters;
import org.quorate.pve.formats.Digest;
import org.quorate.pve.formats.FirewallDocument;
import org.quorate.pve.formats.FirewallEditor;
import org.quorate.pve.formats.FirewallRule;
import org.quorate.spi.operation.OperationException;
import org.quorate.tree.ClusterTree;

/**
 * Reads and edits one firewall file, and reports failures as {@link OperationException}. Thread safe.
 *
 * @param group the security group whose rules are meant; empty for {@code [RULES]}
 */
record RuleFile(ClusterTree tree, Supplier<Firewall> firewall, String path, OptionSet supported, String group) {
    private static final int MAX_PROBLEMS = 100;

    /** Looks the firewall up for each check, so that other calls neither activate nor need it. */
    RuleFile(ClusterTree tree, Demands demands, String path, OptionSet supported) {
        this(
                tree,
                () -> demands.find(Firewall.class).orElseThrow(() -> OperationException.unavailable("firewall")),
                path,
                supported,
                "");
    }

    RuleFile ofGroup(String name) {
        return new RuleFile(tree, firewall, path, supported, name);
    }

    /** Parses any firewall file. */
    FirewallDocument document(String file) {
        return parse(new ConfigFiles(tree).read(file));
    }

    private byte[] content() {
        return new ConfigFiles(tree).read(path);
    }

    private FirewallEditor editor(byte[] content) {
        var editor = new FirewallEditor(content, group);
        if (!group.isEmpty() && !NameKind.GROUP.isDefined(editor.document(), group)) {
            throw NameKind.GROUP.missing(group, path);
        }
        return editor;
    }

    FirewallReplies.Options options() {
        var content = content();
        var values = new TreeMap<String, Object>();
        for (var option : parse(content).options()) {
            values.put(
                    option.name(),
                    option.value().matches("[0-9]{1,18}") && !supported.texts().contains(option.name())
                            ? (Object) Long.valueOf(option.value())
                            : option.value());
        }
        return new FirewallReplies.Options(values, Digest.of(content));
    }

    void setOptions(Map<String, String> given, UpdateParameters update) throws InterruptedException {
        var values = supported.normalized(given);
        edit(update.digest(), editor -> {
            var present = editor.document().options().stream()
                    .map(FirewallDocument.Entry::name)
                    .toList();
            update.changes(values, name -> supported.has(name) || present.contains(name))
                    .forEach(editor::option);
            var lines = editor.document().options().stream()
                    .filter(option -> values.containsKey(option.name()))
                    .map(FirewallDocument.Entry::line);
            requireValid(editor.bytes(), lines.toList());
        });
    }

    List<FirewallReplies.Rule> rules() {
        var content = content();
        var digest = Digest.of(content);
        var errors = errors(content);
        var rules = new ArrayList<FirewallReplies.Rule>();
        for (var rule : editor(content).rules()) {
            rules.add(new FirewallReplies.Rule(
                    rules.size(),
                    rule.enabled(),
                    rule.type(),
                    rule.action(),
                    optionalFields(rule),
                    Optional.ofNullable(errors.get(rule.line())),
                    digest));
        }
        return rules;
    }

    FirewallReplies.Rule rule(int position) {
        return at(rules(), position);
    }

    void add(int position, Map<String, String> values, DigestParameter digest) throws InterruptedException {
        var rule = ruleOf(values);
        edit(digest, editor -> {
            int place = Math.min(position, editor.rules().size());
            editor.insert(place, rule);
            requireValid(editor, place);
        });
    }

    /** Changes a rule. An invalid rule can still be disabled, moved and commented. */
    void change(int position, Map<String, String> values, @Nullable Integer target, UpdateParameters update)
            throws InterruptedException {
        var changes = update.changes(
                values,
                name -> FirewallRule.OPTIONS.contains(name)
                        || Set.of("macro", "comment").contains(name));
        edit(update.digest(), editor -> {
            var before = at(editor.rules(), position);
            if (!changes.isEmpty()) {
                var fields = optionalFields(before);
                fields.putAll(Map.of(
                        "type", before.type(), "action", before.action(), "enable", before.enabled() ? "1" : "0"));
                fields.putAll(changes);
                editor.replace(position, ruleOf(fields));
                if ("1".equals(changes.get("enable"))
                        || !Set.of("enable", "comment").containsAll(changes.keySet())) {
                    requireValid(editor, position);
                }
            }
            if (target != null) {
                editor.move(position, target);
            }
        });
    }

    void remove(int position, DigestParameter digest) throws InterruptedException {
        edit(digest, editor -> {
            at(editor.rules(), position);
            editor.remove(position);
        });
    }

    List<FirewallReplies.LineProblem> problems() {
        return check(content()).stream()
                .limit(MAX_PROBLEMS)
                .map(problem -> new FirewallReplies.LineProblem(
                        path, problem.line(), problem.message() + "; " + problem.remedy()))
                .toList();
    }

    /** Converts items of the file, given its digest. */
    <T, R> List<R> list(Function<FirewallDocument, List<T>> items, BiFunction<T, String, R> reply) {
        var content = content();
        var digest = Digest.of(content);
        return items.apply(parse(content)).stream()
                .map(item -> reply.apply(item, digest))
                .toList();
    }

    private static FirewallDocument parse(byte[] content) {
        return FirewallDocument.parse(new String(content, UTF_8));
    }

    private <T> T at(List<T> rules, int position) {
        if (position >= rules.size()) {
            throw OperationException.notFound("no rule at position " + position + ": this rule of "
                    + (group.isEmpty() ? path : "the group " + group));
        }
        return rules.get(position);
    }

    private static Map<String, String> optionalFields(FirewallRule rule) {
        var fields = new HashMap<>(rule.options());
        fields.putAll(Map.of("macro", rule.macro(), "comment", rule.comment()));
        fields.values().removeIf(String::isEmpty);
        return fields;
    }

    private static FirewallRule ruleOf(Map<String, String> fields) {
        var type = required(fields, "type");
        var action = required(fields, "action");
        var macro = fields.getOrDefault("macro", "");
        if (type.equals("group") && !macro.isEmpty()) {
            throw OperationException.invalid("macro", "does not apply to a security group; remove it");
        }
        var options = new HashMap<>(fields);
        options.keySet().retainAll(FirewallRule.OPTIONS);
        options.values().removeIf(String::isEmpty);
        return new FirewallRule(
                0, "1".equals(fields.get("enable")), type, action, macro, options, fields.getOrDefault("comment", ""));
    }

    private static String required(Map<String, String> fields, String name) {
        var value = fields.get(name);
        if (value == null) {
            throw OperationException.invalid(name, "is required");
        }
        return value;
    }

    /** In a damaged file, the section of a line is uncertain, and a change would not be applied. */
    void edit(DigestParameter digest, Consumer<FirewallEditor> edit) throws InterruptedException {
        new ConfigFiles(tree).update(path, digest, content -> {
            var editor = editor(content);
            requireIntact(editor, "is");
            edit.accept(editor);
            requireIntact(editor, "would be");
            return editor.bytes();
        });
    }

    private void requireIntact(FirewallEditor editor, String verb) {
        var damage = editor.document().damage();
        if (!damage.isEmpty()) {
            throw OperationException.conflict(path + " " + verb + " damaged; edit line "
                    + damage.getFirst().line() + " of the file first: "
                    + damage.getFirst().message());
        }
    }

    /** Checks an enabled copy of a rule, because the compiler ignores disabled ones. */
    private void requireValid(FirewallEditor editor, int position) {
        var rule = editor.rules().get(position);
        var copy = editor(editor.bytes());
        copy.replace(position, new FirewallRule(0, true, rule.type(), rule.action(), rule.macro(), rule.options(), ""));
        requireValid(copy.bytes(), List.of(rule.line()));
    }

    /** Replaces a line, and refuses it if the compiler would skip it. */
    void write(FirewallEditor editor, int line, String text, String comment) {
        editor.setLine(line, text, comment);
        requireValid(editor.bytes(), List.of(line));
    }

    private void requireValid(byte[] content, List<Integer> lines) {
        var all = errors(content);
        var errors = new TreeMap<String, String>();
        lines.forEach(line -> errors.putAll(all.getOrDefault(line, Map.of())));
        if (!errors.isEmpty()) {
            throw OperationException.invalid(errors);
        }
    }

    /** Returns the invalid values by line and field. */
    private Map<Integer, Map<String, String>> errors(byte[] content) {
        var errors = new HashMap<Integer, Map<String, String>>();
        for (var problem : check(content)) {
            if (!problem.field().isEmpty()) {
                errors.put(
                        problem.line(),
                        Map.of(
                                problem.field(),
                                problem.message().replace(" (line skipped)", "") + "; " + problem.remedy()));
            }
        }
        return errors;
    }

    private List<FirewallProblem> check(byte[] content) {
        try {
            return firewall.get().check(path, new String(content, UTF_8));
        } catch (IOException e) {
            throw OperationException.conflict("cannot check " + path + ": " + e.getMessage());
        }
    }
}
