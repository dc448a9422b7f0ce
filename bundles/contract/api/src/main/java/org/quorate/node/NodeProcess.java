package org.quorate.node;

import java.util.List;
import org.osgi.annotation.versioning.ProviderType;

/** The process that this node runs in, for what cannot be done from within, as the node has to start anew for it. A service; thread safe. */
@ProviderType
public interface NodeProcess {
    /**
     * The program {@code pvecm} for this node, not started yet; whoever starts it says where its streams lead.
     *
     * @param words as they are typed, without {@code --home}
     */
    ProcessBuilder pvecm(List<String> words);

    /** Stops this node and starts it again with the files that its home has then. Returns at once. */
    void startAgain();
}
