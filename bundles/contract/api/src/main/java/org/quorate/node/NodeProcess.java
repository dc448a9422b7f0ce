package org.quorate.node;

import java.util.List;
import org.osgi.annotation.versioning.ProviderType;

/** Restarts this node, and prepares processes for work that must outlive a restart. A thread-safe service. */
@ProviderType
public interface NodeProcess {
    /**
     * Prepares a {@code pvecm} process for this node. The caller redirects its streams and starts it.
     *
     * @param words the command-line arguments, without {@code --home}
     */
    ProcessBuilder pvecm(List<String> words);

    /** Restarts this node with the files that are then in its home. Returns immediately. */
    void startAgain();
}
