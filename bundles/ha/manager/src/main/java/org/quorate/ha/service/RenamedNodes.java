package org.quorate.ha.service;

import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.quorate.config.ClusterConfig;
import org.quorate.config.FormerNames;
import org.quorate.ha.control.Owner;
import org.quorate.ha.manager.Assignment;
import org.quorate.ha.manager.Plan;

/**
 * Reads former names in the plan and the owner as current ones. The master writes both files without a lock, so a rename cannot edit them. The
 * node of an assignment needs no mapping, because it follows the guest's file or the claim. Thread safe.
 */
final class RenamedNodes {
    private record Parsed(ClusterConfig config, FormerNames names) {}

    private record Mapped(Plan stored, FormerNames names, Plan plan) {}

    private final Supplier<Optional<ClusterConfig>> configuration;
    private volatile @Nullable Parsed parsed;
    private volatile @Nullable Mapped mapped;

    RenamedNodes(Supplier<Optional<ClusterConfig>> configuration) {
        this.configuration = configuration;
    }

    @SuppressWarnings("ReferenceEquality") // the same object means an unchanged file
    private FormerNames names() {
        var config = configuration.get().orElse(null);
        if (config == null) {
            return FormerNames.NONE;
        }
        var last = parsed;
        if (last == null || last.config() != config) {
            last = new Parsed(config, FormerNames.of(config.document()));
            parsed = last;
        }
        return last.names();
    }

    Owner in(Owner owner) {
        return new Owner(current(owner.nodes(), names()), owner.separated());
    }

    @SuppressWarnings("ReferenceEquality") // as above
    Plan in(Plan stored) {
        var names = names();
        if (names.equals(FormerNames.NONE)) {
            return stored;
        }
        var last = mapped;
        if (last == null || last.stored() != stored || !last.names().equals(names)) {
            var services = new TreeMap<>(stored.services());
            services.replaceAll((_, each) -> new Assignment(
                    each.state(),
                    each.node(),
                    names.current(each.home()),
                    current(each.tried(), names),
                    each.question(),
                    each.problem(),
                    each.order()));
            last = new Mapped(stored, names, new Plan(services, current(stored.maintenance(), names), stored.disarm()));
            mapped = last;
        }
        return last.plan();
    }

    private static Set<String> current(Set<String> nodes, FormerNames names) {
        return nodes.stream().map(names::current).collect(Collectors.toSet());
    }
}
