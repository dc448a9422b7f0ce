package org.quorate.fence.command;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.quorate.fence.FenceChange;
import org.quorate.fence.FenceLimit;
import org.quorate.fence.FencePath;
import org.quorate.fence.FencePlan;
import org.quorate.fence.FenceProof;
import org.quorate.spi.operation.Reply;

/** The replies of the fencing routes. Durations are in seconds, rounded up. */
public final class FenceReplies {
    private FenceReplies() {}

    /** A fence device of a node. The optional fields are the result of its last probe. */
    public record Device(
            String node,
            int level,
            String device,
            String agent,
            Optional<Long> time,
            Optional<String> power,
            Optional<String> problem)
            implements Reply {}

    /** The last fencing of a node; {@code by} is the node that performed it. */
    public record Proof(
            String node, String action, String evidence, List<String> devices, String by, String user, long time)
            implements Reply {}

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
                devices(change.tests()));
    }

    static Plan of(FencePlan plan) {
        var levels = plan.levels().stream()
                .map(level -> new Level(
                        devices(level.devices()), level.outcome(), seconds(level.estimate()), seconds(level.maximum())))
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

    static List<Device> devices(List<FencePath> paths) {
        return paths.stream().map(FenceReplies::device).toList();
    }

    private static Device device(FencePath path) {
        var probe = path.look();
        return new Device(
                path.node(),
                path.level(),
                path.device(),
                path.agent(),
                probe.map(result -> result.time().getEpochSecond()),
                probe.map(result -> word(result.power())),
                probe.map(FencePath.Look::problem));
    }

    static Proof of(FenceProof proof) {
        return new Proof(
                proof.node(),
                word(proof.action()),
                word(proof.evidence()),
                proof.devices(),
                proof.by(),
                proof.user(),
                proof.time().getEpochSecond());
    }

    private static String word(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT);
    }

    private static long seconds(Duration duration) {
        return Math.ceilDiv(duration.toMillis(), 1000);
    }
}
