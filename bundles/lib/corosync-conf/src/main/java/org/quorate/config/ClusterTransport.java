package org.quorate.config;

import org.osgi.annotation.versioning.ProviderType;

/** Changes {@code totem.transport} for the whole cluster. A thread-safe service. */
@ProviderType
public interface ClusterTransport {
    /** Reports a failed swap. The message names the nodes and causes, and states what the cluster uses now. */
    final class SwapException extends Exception {
        private static final long serialVersionUID = 1L;

        /** Creates the exception with a message for the operator. */
        public SwapException(String message) {
            super(message);
        }
    }

    /**
     * Switches all nodes to a transport, or leaves the present one in use. Needs quorum, and blocks for up to two minutes. Several nodes may
     * call it at the same time with the same name.
     *
     * @param force whether to proceed although configured nodes are offline
     * @return the result for the operator
     * @throws InterruptedException after an unconfirmed change has been reverted
     */
    String swap(String name, boolean force) throws SwapException, InterruptedException;
}
