package org.quorate.rest.resource;

import java.time.Duration;
import java.util.List;
import org.quorate.fence.FenceChange;
import org.quorate.fence.FenceLimit;
import org.quorate.fence.FencePlan;
import org.quorate.rest.resource.FenceResource.Device;
import org.quorate.spi.operation.Reply;

/** The replies of {@link FenceResource} about staged changes, dry runs and the limit. Durations are in seconds, rounded up. */
public final class FenceReplies {
    private FenceReplies() {}

    /** The lines of the active file, with secrets masked. */
    public record Configuration(List<String> lines) implements Reply {}

    /** The text to edit, including its secrets. */
    public record Draft(String content, String revision) implements Reply {}

    /** See {@link FenceChange}. */
    public record Change(
            boolean staged,
            String revision,
            List<String> difference,
            List<String> problems,
            List<String> warnings,
            List<Device> tests)
            implements Reply {}

    /** See {@link FencePlan}. */
    public record Plan(
            String node,
            String by,
            String tester,
            List<Level> levels,
            long estimate,
            long maximum,
            List<String> obstacles,
            List<String> notes)
            implements Reply {}

    /** One level of a {@link Plan}. */
    public record Level(List<Device> devices, String outcome, long estimate, long maximum) implements Reply {}

    /** See {@link FenceLimit}. */
    public record Limit(int count, long window, List<Action> recent, String refusal) implements Reply {}

    /** A fence action that counts towards the {@link Limit}. */
    public record Action(String node, long time, boolean confirmed) implements Reply {}

    static Change of(FenceChange change) {
        return new Change(
                change.staged(),
                change.revision(),
                change.difference(),
                change.problems(),
                change.warnings(),
                FenceResource.devices(change.tests()));
    }

    static Plan of(FencePlan plan) {
        var levels = plan.levels().stream()
                .map(level -> new Level(
                        FenceResource.devices(level.devices()),
                        level.outcome(),
                        seconds(level.estimate()),
                        seconds(level.maximum())))
                .toList();
        return new Plan(
                plan.node(),
                plan.by(),
                plan.testedBy(),
                levels,
                seconds(plan.estimate()),
                seconds(plan.maximum()),
                plan.obstacles(),
                plan.notes());
    }

    static Limit of(FenceLimit limit) {
        var recent = limit.recent().stream()
                .map(entry -> new Action(entry.node(), entry.time().getEpochSecond(), entry.confirmed()))
                .toList();
        return new Limit(limit.count(), seconds(limit.window()), recent, limit.refusal());
    }

    private static long seconds(Duration duration) {
        return Math.ceilDiv(duration.toMillis(), 1000);
    }
}
