package org.quorate.firewall.operations;

import java.util.Optional;
import org.quorate.pve.edit.DigestParameter;
import org.quorate.pve.formats.FirewallEditor;
import org.quorate.spi.operation.OperationException;

/** Creates, renames and removes the IP sets or the security groups of a file. */
record Sections(RuleFile file, NameKind kind) {
    /** Creates a section, or gives the one with {@code oldName} the name. Its comment stays unless one is given. */
    void save(String name, Optional<String> oldName, Optional<String> comment, DigestParameter digest)
            throws InterruptedException {
        var parameter = kind == NameKind.GROUP ? "group" : "name";
        file.edit(digest, editor -> {
            if (oldName.isPresent()) {
                uses(editor, oldName.get()).rename(editor, name, parameter);
            } else {
                kind.requireFree(editor.document(), name, parameter);
                editor.header(kind.section(), name);
            }
            for (var header : editor.document().headers(kind.section(), oldName.orElse(name))) {
                editor.setLine(
                        header.line(), "[" + kind.section() + " " + name + "]", comment.orElse(header.comment()));
            }
        });
    }

    void remove(String name, boolean withEntries) throws InterruptedException {
        file.edit(DigestParameter.ANY, editor -> {
            uses(editor, name).requireNone(editor);
            if (!withEntries && editor.hasEntries(kind.section(), name)) {
                throw OperationException.conflict(
                        kind.describe(name) + " is not empty; remove its entries first, or use force");
            }
            editor.removeSection(kind.section(), name);
        });
    }

    private NameUses uses(FirewallEditor editor, String name) {
        if (!kind.isDefined(editor.document(), name)) {
            throw kind.missing(name, file.path());
        }
        return new NameUses(file, kind, name);
    }
}
