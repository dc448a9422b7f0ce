package org.quorate.rest.server;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import org.apache.felix.service.command.Descriptor;
import org.apache.felix.service.command.annotations.GogoCommand;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.quorate.access.NodeCertificates;
import org.quorate.node.mode.PassiveMode;
import org.quorate.spi.command.Audited;
import org.quorate.spi.command.CommandFailedException;

/** Stops and starts the HTTPS server, and nothing else. The units {@code pveproxy} and {@code pvedaemon} call these commands. */
@Component(service = ServerCommands.class)
@GogoCommand(
        scope = "rest",
        function = {"start", "stop"})
public final class ServerCommands {
    private static final Duration READY_TIMEOUT = Duration.ofSeconds(120);
    private static final Duration POLL = Duration.ofMillis(100);

    private final HttpsSettings settings;
    private final NodeCertificates certificates;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    private volatile @Nullable Endpoint endpoint;

    /** Creates the commands. */
    @Activate
    public ServerCommands(@Reference HttpsSettings settings, @Reference NodeCertificates certificates) {
        this.certificates = certificates;
        this.settings = settings;
    }

    /** Waits until the API serves requests. Returns a warning if the custom certificate is unusable, and otherwise null. */
    @Descriptor("Starts the REST API and the web console; if they are running, loads a changed certificate")
    @Audited
    public @Nullable String start() throws CommandFailedException, InterruptedException {
        setListening(true);
        long begun = System.nanoTime();
        while (endpoint == null) {
            if (System.nanoTime() - begun > READY_TIMEOUT.toNanos()) {
                throw new CommandFailedException("the API is not ready after " + READY_TIMEOUT.toSeconds()
                        + " s; see the node's log, and check that no other program uses its port");
            }
            Thread.sleep(POLL);
        }
        return certificates
                .customProblem()
                .map(problem ->
                        "warning: " + problem + "; the API runs with another certificate until the files are corrected")
                .orElse(null);
    }

    /** Returns when the port is closed. */
    @Descriptor("Stops the REST API and the web console until 'quorate rest start' or the next restart of the node")
    @Audited
    public void stop() throws CommandFailedException, InterruptedException {
        setListening(false);
    }

    private void setListening(boolean listening) throws CommandFailedException, InterruptedException {
        if (!settings.isConfigured()) {
            throw new CommandFailedException("this node runs without the REST API; restart it with '--rest "
                    + (PassiveMode.isBelowProxmox() ? 8007 : 8006) + "'");
        }
        Optional<String> problem;
        try {
            problem = settings.setListening(listening).get();
        } catch (ExecutionException | CancellationException _) {
            problem = Optional.of("see the node's log");
        }
        if (problem.isPresent()) {
            throw new CommandFailedException("the API cannot " + (listening ? "start: " : "stop: ") + problem.get());
        }
    }
}
