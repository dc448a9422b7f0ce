package org.quorate.firewall.rules;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.quorate.pve.formats.FirewallDocument;

/** The aliases and IP sets of a file. A guest's names hide those of the cluster. */
final class Names {
    private final Map<String, Addresses> aliases = new HashMap<>();
    private final Map<String, Addresses> sets = new HashMap<>();
    private final @Nullable Names cluster;

    /** Reads the names of cluster.fw, which may replace the predefined {@code local_network}. */
    Names(FirewallDocument document, Addresses localNetwork, Problems problems) {
        cluster = null;
        aliases.put("local_network", localNetwork);
        read(document, problems);
        sets.merge("management", localNetwork(), Addresses::plus);
    }

    /** Reads the names of a guest's file. */
    Names(FirewallDocument document, Names cluster, Problems problems) {
        this.cluster = cluster;
        read(document, problems);
    }

    private void read(FirewallDocument document, Problems problems) {
        for (var alias : document.aliases()) {
            try {
                aliases.put(alias.name().toLowerCase(Locale.ROOT), Addresses.parse(alias.value()));
            } catch (InvalidLine e) {
                problems.skipped(alias.line(), e.in("cidr"));
            }
        }
        for (var set : document.sets()) {
            var members = new ArrayList<Addresses.Member>();
            for (var entry : set.items()) {
                boolean excluded = entry.value().startsWith("!");
                try {
                    item(entry.value().substring(excluded ? 1 : 0))
                            .ranges()
                            .forEach(range -> members.add(new Addresses.Member(range, excluded)));
                } catch (InvalidLine e) {
                    problems.skipped(entry.line(), e.in("cidr"));
                }
            }
            sets.put(set.name().toLowerCase(Locale.ROOT), Addresses.of(members));
        }
    }

    Addresses localNetwork() {
        return aliases.getOrDefault("local_network", Addresses.NONE);
    }

    /** Returns a set of this file. */
    Optional<Addresses> set(String name) {
        return Optional.ofNullable(sets.get(name));
    }

    /** Resolves the value of {@code -source} or {@code -dest}; an empty one matches all addresses. */
    Addresses resolve(String text) throws InvalidLine {
        if (text.isEmpty()) {
            return Addresses.ANY;
        }
        var parts = new ArrayList<Addresses>();
        for (var item : text.split(",", -1)) {
            parts.add(item.startsWith("+") ? named(item.substring(1), true) : item(item));
        }
        return parts.size() == 1 ? parts.getFirst() : Addresses.union(parts);
    }

    private Addresses item(String text) throws InvalidLine {
        return text.matches("[A-Za-z][\\w/-]*") ? named(text, false) : Addresses.parse(text);
    }

    private Addresses named(String text, boolean set) throws InvalidLine {
        var name = text.toLowerCase(Locale.ROOT);
        var scopes = new ArrayList<Names>();
        if (cluster != null && !name.startsWith("dc/")) {
            scopes.add(this);
        }
        if (!name.startsWith("guest/")) {
            scopes.add(cluster == null ? this : cluster);
        }
        for (var scope : scopes) {
            var found = (set ? scope.sets : scope.aliases).get(name.replaceFirst("^(dc|guest)/", ""));
            if (found != null) {
                return found;
            }
        }
        throw new InvalidLine(
                "unknown " + (set ? "IP set " : "alias ") + FirewallDocument.quote(text),
                set
                        ? "define it in an [IPSET name] section"
                        : "define it in [ALIASES], or put + before the name of an IP set");
    }
}
