package org.quorate.cluster.operations;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.quorate.config.plan.Plan;
import org.quorate.config.plan.Step;

/** The result of {@code config:plan}: the fields of a {@link Plan}, and the warnings about the file. */
public record PlanReport(long version, long nextVersion, List<Step> steps, List<String> warnings) {
    /** Adds a warning to those of the file if the cluster would ignore it. */
    public static PlanReport of(Plan plan, List<String> fileWarnings) {
        var warnings = new ArrayList<>(fileWarnings);
        if (Long.compareUnsigned(plan.nextVersion(), plan.version()) <= 0) {
            warnings.add("the cluster will ignore this file, because its config_version is not higher than "
                    + Long.toUnsignedString(plan.version()) + "; increase it");
        }
        return new PlanReport(plan.version(), plan.nextVersion(), plan.steps(), List.copyOf(warnings));
    }

    String text() {
        return ClusterRenderer.plan(new Plan(version, nextVersion, steps))
                + warnings.stream().map(warning -> "warning: " + warning + "\n").collect(Collectors.joining());
    }
}
