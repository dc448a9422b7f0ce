package org.quorate.launcher;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import org.quorate.config.ClusterConfig;
import org.quorate.config.ConfigurationException;
import org.quorate.config.catchup.LocalFile;
import org.quorate.config.catchup.Offer;
import org.quorate.config.catchup.Replies;
import org.quorate.input.IoErrors;
import org.quorate.support.DurableFiles;

/** Updates {@code corosync.conf} before the node starts, so that a node that was off during a change never disturbs the ring. */
final class ConfigurationFetch {
    private ConfigurationFetch() {}

    /**
     * Returns the changes, for the log. A file that this node cannot use is left to the running node, which tries again and reports the
     * reason.
     */
    static List<String> run(NodeOptions options) throws StartException {
        var changes = new ArrayList<String>();
        try {
            restoreEmptyFile(options, changes);
            fetch(options, changes);
        } catch (ConfigurationException _) {
            // The start reports an invalid local file.
        } catch (IOException e) {
            throw StartException.environment(
                    options.config() + " cannot be updated: " + IoErrors.describe(e) + "; check space and permissions");
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        return changes;
    }

    /** Releases up to 0.2.0 created the file without fsync. */
    private static void restoreEmptyFile(NodeOptions options, List<String> changes) throws IOException, StartException {
        if (!options.pinned() && Files.isRegularFile(options.config()) && Files.size(options.config()) == 0) {
            var stored = ProvisioningBridge.storedContent(options.home().root(), "corosync.conf");
            if (stored.length > 0) {
                try (var _ = HomeLock.take(options.home())) {
                    DurableFiles.write(options.config(), stored);
                }
                changes.add(options.config() + " was empty, and is restored from the cluster file system");
            }
        }
    }

    private static void fetch(NodeOptions options, List<String> changes)
            throws ConfigurationException, IOException, StartException, InterruptedException {
        var own = ClusterConfig.load(options.config());
        var file = new LocalFile(options.config(), options.name());
        var key = file.key(own).orElse(null);
        if (key == null) {
            return;
        }
        List<Offer> offers;
        try {
            offers = Replies.collect(own.nodes(), key, Offer.NOTHING, Offer::quorate)
                    .offers();
        } finally {
            key.clear();
        }
        var newer = Offer.choose(own, offers).orElse(null);
        if (newer != null) {
            options.home().create();
            try (var _ = HomeLock.take(options.home())) {
                file.install(own, newer, ConfigurationCheck.transports(options.home()));
            }
            changes.add(options.config() + " was outdated; fetched " + newer);
        }
    }
}
