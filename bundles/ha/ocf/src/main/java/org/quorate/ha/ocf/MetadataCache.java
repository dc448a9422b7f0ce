package org.quorate.ha.ocf;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.xml.stream.XMLStreamException;
import org.quorate.threads.Supervised;

/** Reads the metadata of each agent once, and again when its file changes. Thread safe. */
final class MetadataCache {
    private static final System.Logger LOG = System.getLogger(MetadataCache.class.getName());
    private static final Duration RUN_TIMEOUT = Duration.ofSeconds(20);
    private static final int MAX_BYTES = 1 << 20;

    /** A failure may have been caused by load or by a missing library, so it is retried. */
    private static final Duration RETRY_DELAY = Duration.ofMinutes(5);

    private final Map<Path, Entry> entries = new ConcurrentHashMap<>();

    private record Entry(FileTime modified, Deadline retry, Future<Optional<AgentMetadata>> result) {
        boolean isCurrent(FileTime now) {
            boolean failed =
                    result.state() == Future.State.SUCCESS && result.resultNow().isEmpty();
            return modified.equals(now) && !(failed && retry.left().isNegative());
        }
    }

    /** Returns empty if the agent is missing, its metadata is broken, or the deadline passes. In the last case, reading continues. */
    Optional<AgentMetadata> of(OcfAgent agent, Deadline deadline) {
        try {
            var modified = Files.getLastModifiedTime(agent.program());
            var entry = entries.compute(
                    agent.program(),
                    (_, old) -> old != null && old.isCurrent(modified) ? old : begin(agent, modified, old == null));
            return entry.result().get(deadline.left().toNanos(), TimeUnit.NANOSECONDS);
        } catch (IOException | ExecutionException | TimeoutException _) {
            return Optional.empty();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }

    private Entry begin(OcfAgent agent, FileTime modified, boolean first) {
        var task = new FutureTask<>(() -> {
            try {
                return Optional.of(read(agent));
            } catch (IOException | XMLStreamException e) {
                LOG.log(
                        first ? Level.INFO : Level.DEBUG,
                        "ocf: {0} has no usable metadata, so default timeouts apply and its parameters are not checked: {1}",
                        agent.name(),
                        String.valueOf(e.getMessage()).replace('\n', ' '));
                return Optional.<AgentMetadata>empty();
            }
        });
        Thread.ofVirtual().name("ocf-metadata").start(Supervised.logged(task));
        return new Entry(modified, Deadline.after(RETRY_DELAY), task);
    }

    private static AgentMetadata read(OcfAgent agent) throws IOException, InterruptedException, XMLStreamException {
        var result = AgentRun.prepare(agent.program(), "meta-data", agent.environment(agent.type()))
                .truncateOutput(MAX_BYTES)
                .run(RUN_TIMEOUT);
        return AgentMetadata.parse(result.output().strip());
    }
}
