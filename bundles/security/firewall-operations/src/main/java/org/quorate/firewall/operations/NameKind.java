package org.quorate.firewall.operations;

import org.quorate.pve.formats.FirewallDocument;
import org.quorate.spi.operation.OperationException;

/** The kinds of named objects in a firewall file. Names ignore the letter case. */
enum NameKind {
    ALIAS("alias", "ALIASES"),
    SET("IPSet", "IPSET"),
    GROUP("security group", "group");

    private final String label;
    private final String section;

    NameKind(String label, String section) {
        this.label = label;
        this.section = section;
    }

    /** Returns the first word of the section's header. */
    String section() {
        return section;
    }

    String describe(String name) {
        return label + " '" + name + "'";
    }

    boolean isDefined(FirewallDocument document, String name) {
        return this == ALIAS
                ? document.aliases().stream().anyMatch(alias -> alias.name().equalsIgnoreCase(name))
                : !document.headers(section, name).isEmpty();
    }

    void requireFree(FirewallDocument document, String name, String parameter) {
        if (isDefined(document, name)) {
            throw OperationException.invalid(parameter, describe(name) + " already exists; choose another name");
        }
    }

    OperationException missing(String name, String path) {
        return OperationException.notFound("no such " + describe(name) + ": in " + path + ", it");
    }
}
