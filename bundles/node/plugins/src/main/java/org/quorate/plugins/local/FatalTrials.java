package org.quorate.plugins.local;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.osgi.framework.Bundle;
import org.quorate.node.lifecycle.NodeLifecycle;
import org.quorate.plugin.PluginException;
import org.quorate.plugins.local.jar.PluginJar;
import org.quorate.support.DurableFiles;

/**
 * Remembers the files of the deploy directory during whose test the node stopped with a fatal error. The node would otherwise try them at
 * each start, and stop again. Other sources store a JAR only after its test. Thread safe.
 */
final class FatalTrials {
    private static final Logger LOG = System.getLogger(FatalTrials.class.getName());

    private final Path file;

    /** The stamps of the deployed files, by name. The digest of each JAR that has blocked the node is a further key. */
    private final Properties fatal = new Properties();

    private final Set<Candidate> untested = ConcurrentHashMap.newKeySet();

    FatalTrials(Path home) throws IOException {
        file = home.resolve("state/local-plugins/fatal-trials");
        if (Files.exists(file)) {
            try (var in = Files.newInputStream(file)) {
                fatal.load(in);
            } catch (IllegalArgumentException e) {
                LOG.log(Level.WARNING, "{0} is corrupt and is ignored: {1}", file, e.getMessage());
            }
        }
    }

    private static String name(Candidate candidate) {
        return String.valueOf(candidate.origin().path().getFileName());
    }

    /** Returns why a file is not tried again. */
    Optional<String> refusal(Candidate candidate) {
        return candidate.source() == Source.DEPLOY
                        && candidate.origin().stamp().equals(fatal.getProperty(name(candidate)))
                ? Optional.of(
                        "the node stopped with a fatal error while it tested this file; see its log, and correct the plugin or copy the file again")
                : Optional.empty();
    }

    void begin(List<Candidate> candidates) {
        untested.addAll(candidates);
    }

    /** Ends a test. A verdict that follows the fatal error does not count. */
    void end(Candidate candidate) {
        if (NodeLifecycle.current().exitCode().isEmpty()) {
            untested.remove(candidate);
        }
    }

    /** Refuses a JAR of a rollout that has blocked this node. A node that follows the cluster would otherwise try it after each start. */
    void refuseAborted(PluginJar jar) throws PluginException {
        if (fatal.containsKey(jar.sha256())) {
            throw new PluginException(
                    jar + " was refused: it has blocked this node before; install a corrected version, or delete "
                            + file + " and restart the node");
        }
    }

    /** Ends the process without stopping the bundles, because the tested ones block it. */
    void abort(List<Bundle> tested, String reason) {
        tested.stream().filter(Bundles::isManaged).forEach(bundle -> fatal.setProperty(Bundles.sha256(bundle), ""));
        store();
        LOG.log(Level.ERROR, "{0}; the node exits, and has the previous version at its next start", reason);
        NodeLifecycle.current().abort();
    }

    /** Stores the files whose test is under way. */
    void record() {
        if (!untested.isEmpty()) {
            store();
        }
    }

    private void store() {
        untested.forEach(candidate ->
                fatal.setProperty(name(candidate), candidate.origin().stamp()));
        try {
            DurableFiles.write(file, out -> fatal.store(out, null));
        } catch (IOException e) {
            LOG.log(
                    Level.ERROR,
                    "{0} cannot be written ({1}); if the node stops again, start it with --safe-mode",
                    file,
                    e.toString());
        }
    }
}
