package org.quorate.firewall.operations;

import java.util.List;
import java.util.Optional;
import org.quorate.pve.edit.DigestParameter;
import org.quorate.pve.formats.FirewallDocument;

/** Reads and edits the aliases of a file. */
record Aliases(RuleFile file) {
    List<FirewallReplies.Alias> list() {
        return file.list(FirewallDocument::aliases, Aliases::reply);
    }

    FirewallReplies.Alias read(String name) {
        return file.list(document -> List.of(find(document, name)), Aliases::reply)
                .getFirst();
    }

    void add(String name, String cidr, String comment) throws InterruptedException {
        file.edit(DigestParameter.ANY, editor -> {
            NameKind.ALIAS.requireFree(editor.document(), name, "name");
            file.write(editor, editor.addLine(NameKind.ALIAS.section(), ""), name + " " + cidr, comment);
        });
    }

    void replace(String name, Optional<String> newName, String cidr, String comment, DigestParameter digest)
            throws InterruptedException {
        file.edit(digest, editor -> {
            var alias = find(editor.document(), name);
            newName.ifPresent(other -> new NameUses(file, NameKind.ALIAS, name).rename(editor, other, "rename"));
            file.write(editor, alias.line(), newName.orElse(alias.name()) + " " + cidr, comment);
        });
    }

    void remove(String name, DigestParameter digest) throws InterruptedException {
        file.edit(digest, editor -> {
            find(editor.document(), name);
            new NameUses(file, NameKind.ALIAS, name).requireNone(editor);
            // An earlier line with the same name would take effect.
            while (NameKind.ALIAS.isDefined(editor.document(), name)) {
                editor.removeLine(find(editor.document(), name).line());
            }
        });
    }

    private FirewallDocument.Entry find(FirewallDocument document, String name) {
        return document.aliases().stream()
                .filter(alias -> alias.name().equalsIgnoreCase(name))
                .findFirst()
                .orElseThrow(() -> NameKind.ALIAS.missing(name, file.path()));
    }

    private static FirewallReplies.Alias reply(FirewallDocument.Entry alias, String digest) {
        return new FirewallReplies.Alias(alias.name(), alias.value(), FirewallReplies.present(alias.comment()), digest);
    }
}
