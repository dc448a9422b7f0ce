package org.quorate.fence.exec;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.quorate.spi.fence.AgentAction;
import org.quorate.spi.fence.AgentAnswer;
import org.quorate.spi.fence.AgentMetadata;
import org.quorate.spi.fence.FenceAgent;
import org.quorate.spi.fence.FenceAgentException;
import org.quorate.spi.fence.ParameterRule;

/** One program. Its exit status says whether it did what it was asked for, and of {@code status}, whether the node is off. */
final class ProgramAgent implements FenceAgent {
    private static final Duration METADATA_TIMEOUT = Duration.ofSeconds(20);
    private static final int DONE = 0;
    private static final int IS_OFF = 2;

    private final Path program;
    private volatile @Nullable Known known;

    /** What the program said when it was as old as that. */
    private record Known(FileTime changed, MetadataXml.Declared declared) {}

    ProgramAgent(Path program) {
        this.program = program;
    }

    @Override
    public AgentMetadata metadata() throws FenceAgentException, InterruptedException {
        return declared().metadata();
    }

    @Override
    public List<ParameterRule> parameterRules() throws FenceAgentException, InterruptedException {
        return declared().rules();
    }

    /** Does not rely on the listed actions, which are incomplete in many home-made programs. */
    @Override
    public Set<AgentAction> actions() throws FenceAgentException, InterruptedException {
        return offIsProof() ? Set.of(AgentAction.OFF) : FenceAgent.super.actions();
    }

    @Override
    public boolean offIsProof() throws FenceAgentException, InterruptedException {
        return Kdump.is(declared());
    }

    @Override
    public boolean unfencesAtStart() throws FenceAgentException, InterruptedException {
        return declared().unfences();
    }

    @Override
    public Duration waitTime(AgentAction action, Map<String, String> parameters)
            throws FenceAgentException, InterruptedException {
        if (action != AgentAction.OFF) {
            return Duration.ZERO;
        }
        var seconds = Kdump.is(declared())
                ? parameters.getOrDefault("timeout", Kdump.DEFAULT_TIMEOUT)
                : parameters.getOrDefault("delay", "0");
        return Duration.ofSeconds(seconds.matches("[0-9]{1,9}") ? Long.parseLong(seconds) : 0);
    }

    private MetadataXml.Declared declared() throws FenceAgentException, InterruptedException {
        var changed = changed();
        var before = known;
        if (before != null && before.changed().equals(changed)) {
            return before.declared();
        }
        var declared = ask();
        known = new Known(changed, declared);
        return declared;
    }

    private FileTime changed() throws FenceAgentException {
        try {
            return Files.getLastModifiedTime(program);
        } catch (IOException e) {
            throw new FenceAgentException(program + " no longer exists");
        }
    }

    private MetadataXml.Declared ask() throws FenceAgentException, InterruptedException {
        var run = start("metadata", Map.of(), METADATA_TIMEOUT);
        if (run.silent() || run.status() != DONE) {
            throw new FenceAgentException(program + " returned no valid metadata: " + run.reason());
        }
        var declared = MetadataXml.parse(run.output(), program.toString());
        return Kdump.is(declared) ? Kdump.corrected(declared) : declared;
    }

    @Override
    public AgentAnswer run(AgentAction action, Map<String, String> parameters, Duration timeout)
            throws InterruptedException {
        ProgramRun run;
        try {
            run = start(action.name().toLowerCase(Locale.ROOT), parameters, timeout);
        } catch (FenceAgentException e) {
            return new AgentAnswer.Failed(String.valueOf(e.getMessage()));
        }
        if (run.silent()) {
            return new AgentAnswer.Silent(timeout);
        }
        if (action == AgentAction.STATUS && (run.status() == DONE || run.status() == IS_OFF)) {
            return new AgentAnswer.Power(run.status() == DONE);
        }
        return run.status() == DONE ? new AgentAnswer.Done() : new AgentAnswer.Failed(run.reason());
    }

    private ProgramRun start(String action, Map<String, String> parameters, Duration timeout)
            throws FenceAgentException, InterruptedException {
        try {
            return ProgramRun.of(program, input(action, parameters), timeout);
        } catch (IOException e) {
            throw new FenceAgentException(program + " cannot be run: " + e.getMessage());
        }
    }

    /** A line for each parameter. Blanks at the ends of a value, and quotes around it, need quotes around them. */
    static String input(String action, Map<String, String> parameters) {
        var text = new StringBuilder("action=").append(action).append('\n');
        parameters.forEach((name, value) -> {
            if (value.lines().count() > 1 || name.equals("action")) {
                throw new IllegalArgumentException("parameter " + name);
            }
            boolean quoted = !value.equals(value.strip()) || value.startsWith("\"");
            text.append(name)
                    .append('=')
                    .append(quoted ? "\"" + value + "\"" : value)
                    .append('\n');
        });
        return text.toString();
    }
}
