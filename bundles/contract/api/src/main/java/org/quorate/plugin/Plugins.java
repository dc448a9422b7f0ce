package org.quorate.plugin;

import java.io.InputStream;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.osgi.annotation.versioning.ProviderType;

/**
 * Manages the plugins of the cluster. A thread-safe service.
 *
 * <p>A change updates one node at a time and checks its health before the next. If a node fails, all nodes are rolled back. Nodes that
 * are offline or join later follow when they are quorate. The changing methods block until the rollout has finished, and write an audit
 * record for each step. The caller must have authorized the user: a plugin runs with all rights of the node's process.
 */
@ProviderType
public interface Plugins {
    /** Maximum size of a plugin's JAR file, in bytes. */
    long MAX_JAR_BYTES = 64L << 20;

    /** Lists each plugin on each node, ordered by plugin and node. Includes built-in bundles that were replaced or have a fault. */
    List<PluginStatus> list();

    /**
     * Installs a plugin on all nodes, or replaces the bundle of the same symbolic name.
     *
     * @param jar the content of the JAR file; the caller closes it
     * @param sha256 the digest that the content must have, in hexadecimal
     * @param user the user for the audit records
     * @param progress receives one line for each step, on the calling thread
     * @throws PluginException if the plugin was refused and nothing was changed, or if the rollout failed and was rolled back
     */
    void install(InputStream jar, Optional<String> sha256, String user, Consumer<String> progress)
            throws PluginException, InterruptedException;

    /** Returns all nodes to what they had before the last {@link #install} of a plugin. Parameters and failures are as there. */
    void rollback(String name, String user, Consumer<String> progress) throws PluginException, InterruptedException;

    /**
     * Removes a plugin from all nodes. If it replaced a built-in bundle, that bundle is restored. Parameters and failures are as for
     * {@link #install}.
     */
    void remove(String name, String user, Consumer<String> progress) throws PluginException, InterruptedException;
}
