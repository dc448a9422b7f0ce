package org.quorate.plugins.local;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.quorate.plugin.PluginException;

/**
 * Manages the plugins of this node on behalf of a rollout. A thread-safe service of this bundle; changes are serialized.
 *
 * <p>For one symbolic name, the JAR of a rollout takes precedence over the {@code deploy} directory and over the built-in bundle.
 */
public interface LocalPlugins {
    /**
     * Identifies a JAR that has passed the checks.
     *
     * @param sha256 the digest of the file, in lower-case hexadecimal
     * @param parts describes each bundle of a product; empty for a single bundle
     */
    record Jar(String name, String version, String sha256, List<String> parts) {}

    /**
     * The state of a plugin on this node. State, source and detail are as in {@link org.quorate.plugin.PluginStatus}.
     *
     * @param sha256 the digest of the JAR if the source is {@code cluster}; otherwise empty
     * @param singletons {@code leading} if its cluster singletons run here, {@code standby} if they do not; empty if it has none
     */
    record Installed(
            String name,
            String version,
            String sha256,
            String state,
            String source,
            String detail,
            String singletons) {}

    /** Checks that a file is a valid bundle or product, that its signature is acceptable and that it would resolve here. Changes nothing. */
    Jar check(Path jar) throws PluginException, InterruptedException;

    /**
     * Checks a JAR, copies it, and installs it or replaces the bundle of the same name, even with a lower version. Returns when the bundle
     * is healthy. The change survives a restart. Does nothing if this JAR is already active.
     *
     * @throws PluginException if the JAR was refused, or if it did not become healthy and the previous state was restored
     */
    void activate(Path jar) throws PluginException, InterruptedException;

    /** Checks that neither another bundle nor the configuration needs the JAR of a rollout. Changes nothing. */
    void checkRemoval(String name) throws PluginException, InterruptedException;

    /** Returns from a failed trial to a JAR or to none, even if something uses what only the trial has provided. */
    void undo(String name, Optional<Path> jar) throws PluginException, InterruptedException;

    /**
     * Removes the JAR of a rollout, and restores the bundle from {@code deploy} or the distribution if there is one. Idempotent.
     *
     * @throws PluginException if the JAR is in use, and therefore stays
     */
    void deactivate(String name) throws PluginException, InterruptedException;

    /** Lists the plugins, and the built-in bundles that were replaced or have a fault. Never waits for a change in progress. */
    List<Installed> list();

    /** Runs a non-blocking callback whenever {@link #list} may have changed. Returns the action that unsubscribes. */
    Runnable watch(Runnable onChange);

    /** Returns whether the node runs with {@code --safe-mode}, in which {@link #activate} refuses every JAR. */
    boolean isSafeMode();
}
