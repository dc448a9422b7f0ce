package org.quorate.firewall.operations;

import java.util.HashMap;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.pve.edit.FirewallPaths;
import org.quorate.pve.formats.FirewallDocument;
import org.quorate.pve.formats.FirewallEditor;
import org.quorate.pve.formats.FirewallFile;
import org.quorate.pve.formats.FirewallRule;
import org.quorate.spi.operation.OperationException;
import org.quorate.tree.TreeException;

/** Keeps the lines that use a name of one file valid. A rule with an unknown name would be skipped, even one that drops packets. */
record NameUses(RuleFile file, NameKind kind, String name) {
    /** Refuses the removal of a name that is in use, unless it is also predefined. */
    void requireNone(FirewallEditor editor) {
        boolean predefined = switch (kind) {
            case ALIAS -> name.equalsIgnoreCase("local_network");
            case SET -> name.equalsIgnoreCase("management");
            case GROUP -> false;
        };
        if (!(predefined && isOfCluster())) {
            requireNoneIn(file.path(), editor.document());
            requireNoneElsewhere();
        }
    }

    /** Changes the uses in the same file. Other files cannot change in the same step, so a use there is refused. */
    void rename(FirewallEditor editor, String newName, String parameter) {
        if (!newName.equalsIgnoreCase(name)) {
            var document = editor.document();
            kind.requireFree(document, newName, parameter);
            requireNoneElsewhere();
            renamed(file.path(), document, newName).forEach((line, text) -> editor.setLine(line, text, ""));
        }
    }

    private boolean isOfCluster() {
        return file.path().equals(FirewallFile.CLUSTER);
    }

    private void requireNoneElsewhere() {
        try {
            for (var path : isOfCluster() ? FirewallPaths.find(file.tree()) : List.<String>of()) {
                if (FirewallFile.isFirewall(path) && !path.equals(file.path())) {
                    requireNoneIn(path, file.document(path));
                }
            }
        } catch (TreeException e) {
            throw OperationException.conflict("cannot list the firewall files: " + e.getMessage());
        }
    }

    private void requireNoneIn(String path, FirewallDocument document) {
        var uses = renamed(path, document, "");
        if (!uses.isEmpty()) {
            throw OperationException.conflict(kind.describe(name) + " is used in line " + uses.firstKey() + " of "
                    + path + "; change or remove that entry first");
        }
    }

    /** Returns the lines that use the name, as they read with another one. */
    private SortedMap<Integer, String> renamed(String path, FirewallDocument document, String newName) {
        // A guest's own name hides that of the cluster.
        boolean hidden = isOfCluster()
                && kind != NameKind.GROUP
                && FirewallFile.guestOf(path).isPresent()
                && kind.isDefined(document, name);
        var scope = (isOfCluster() ? "(?:dc/)" : "(?:guest/)") + (hidden ? "" : "?");
        var use = Pattern.compile(
                "(?i)((?:^|[,!])" + (kind == NameKind.SET ? "\\+" : "") + scope + ")" + name + "(?=,|$)");
        UnaryOperator<String> replace = text -> use.matcher(text).replaceAll("$1" + newName);
        var lines = new TreeMap<Integer, String>();
        Stream.concat(document.rules().stream(), document.groups().stream().flatMap(group -> group.items().stream()))
                .filter(rule -> !renamed(rule, replace).equals(rule))
                .forEach(rule -> lines.put(rule.line(), renamed(rule, replace).text()));
        document.sets().stream()
                .flatMap(set -> set.items().stream())
                .filter(member ->
                        kind == NameKind.ALIAS && use.matcher(member.value()).find())
                .forEach(member -> lines.put(
                        member.line(),
                        replace.apply(member.value()) + (member.comment().isEmpty() ? "" : " # " + member.comment())));
        return lines;
    }

    private FirewallRule renamed(FirewallRule rule, UnaryOperator<String> replace) {
        var options = new HashMap<>(rule.options());
        options.replaceAll(
                (key, value) -> kind != NameKind.GROUP && key.matches("source|dest") ? replace.apply(value) : value);
        var action =
                kind == NameKind.GROUP && rule.type().equals("group") ? replace.apply(rule.action()) : rule.action();
        return new FirewallRule(
                rule.line(), rule.enabled(), rule.type(), action, rule.macro(), options, rule.comment());
    }
}
