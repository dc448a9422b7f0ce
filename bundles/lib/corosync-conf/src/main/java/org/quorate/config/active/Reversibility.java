package org.quorate.config.active;

import java.util.ArrayList;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.quorate.config.ConfigurationException;
import org.quorate.config.Problem;
import org.quorate.config.plan.Configured;
import org.quorate.config.plan.Moment;
import org.quorate.config.plan.Plan;
import org.quorate.config.plan.Planner;

/** Decides which changes a node can revert on its own. */
final class Reversibility {
    private static final String INSTEAD = "apply this part separately, without --confirm-within";

    private Reversibility() {}

    /** Rejects a change that cannot be tried and reverted at run time. */
    static void check(Configured before, Configured after) throws ConfigurationException {
        var reasons = new ArrayList<String>();
        if (before.cluster().nodes().isEmpty() || after.cluster().nodes().isEmpty()) {
            reasons.add("a configuration without a nodelist cannot be reverted automatically");
        } else if (!votes(before).equals(votes(after))
                || !before.cluster().quorum().equals(after.cluster().quorum())) {
            // Nodes revert independently, so two partitions could each be quorate by their own rules.
            reasons.add("a change of nodes, votes or the quorum section cannot be reverted safely");
        } else {
            var back = restartStep(Planner.plan(after, before));
            restartStep(Planner.plan(before, after))
                    .map(step -> "this step needs a restart, which would revert it: " + step)
                    .or(() -> back.map(step -> "the revert would need a restart: " + step))
                    .ifPresent(reasons::add);
        }
        if (!before.key().equals(after.key())
                && before.key().isPresent()
                && after.key().isPresent()
                && keyfile(before).equals(keyfile(after))) {
            reasons.add("the key file was replaced, and a revert cannot restore the old key");
        }
        if (!reasons.isEmpty()) {
            var file = after.cluster().document().fileName();
            throw new ConfigurationException(reasons.stream()
                    .map(reason -> new Problem(file, 0, "", "", reason, INSTEAD))
                    .toList());
        }
    }

    private static Optional<String> restartStep(Plan plan) {
        return plan.steps().stream()
                .filter(step -> step.moment() == Moment.RESTART)
                .findFirst()
                .map(step -> step.text());
    }

    private static Map<String, Integer> votes(Configured configured) {
        return configured.members().nodes().stream()
                .collect(Collectors.toMap(node -> node.nodeId() + " " + node.name(), node -> node.votes()));
    }

    private static String keyfile(Configured configured) {
        return configured.cluster().totem().options().getOrDefault("keyfile", "");
    }
}
