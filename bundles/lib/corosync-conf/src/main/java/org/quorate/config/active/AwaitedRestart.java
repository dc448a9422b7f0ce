package org.quorate.config.active;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.quorate.config.plan.Moment;
import org.quorate.config.plan.Step;

/** What stands in the file, and is used from the next start on: also when other files have followed that one. */
final class AwaitedRestart {
    private final Map<String, Step> steps = new LinkedHashMap<>();

    /** What waits after these steps, one line each. */
    List<String> after(List<Step> taken) {
        for (var step : taken) {
            var earlier = steps.remove(step.what());
            if (step.moment() == Moment.RESTART) {
                var before = earlier == null ? step.before() : earlier.before();
                if (!before.equals(step.after())) {
                    steps.put(step.what(), new Step(step.moment(), step.what(), before, step.after()));
                }
            }
        }
        return steps.values().stream()
                .map(step -> step.text() + ", before the next start")
                .toList();
    }
}
