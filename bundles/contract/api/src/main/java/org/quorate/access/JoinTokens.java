package org.quorate.access;

import java.time.Duration;
import org.osgi.annotation.versioning.ProviderType;

/**
 * Manages join tokens, with which a node can add itself to the cluster without a password. An OSGi service; thread
 * safe.
 */
@ProviderType
public interface JoinTokens {
    /**
     * Creates a token for one node.
     *
     * @throws AccessRefusedException if the token cannot be stored, for example without quorum
     */
    JoinToken issue(Duration validity) throws AccessRefusedException, InterruptedException;

    /**
     * Binds a token to a node name. The call can be repeated for the same name until the token expires.
     *
     * @throws AccessRefusedException if the token is unknown, has expired or was used otherwise
     * @deprecated does not prevent reuse; call {@link #use}
     */
    @Deprecated(since = "0.2.0")
    void redeem(String token, String node) throws AccessRefusedException, InterruptedException;

    /**
     * Checks that a token permits a step, and changes nothing. It does not block.
     *
     * @throws AccessRefusedException if there is no such token, it has expired, or its earlier use rules the step out
     */
    void verify(String token, String node, Step step) throws AccessRefusedException;

    /**
     * Records a step before it is carried out. Returns when all nodes have the record. Of several concurrent calls for one step, only one
     * succeeds.
     *
     * @throws AccessRefusedException as {@link #verify}, or if the cluster file system is not writable
     */
    void use(String token, String node, Step step) throws AccessRefusedException, InterruptedException;

    /**
     * Rolls back {@link Step#ADD} after the cluster has refused the node, so that the token can be used again.
     *
     * @throws AccessRefusedException if the cluster file system is not writable
     */
    void release(String token, String node) throws AccessRefusedException, InterruptedException;

    /**
     * Invalidates the tokens of earlier attempts to join under a name.
     *
     * @param token the token of the current attempt, which is not changed; empty if that attempt has none
     * @throws AccessRefusedException if the cluster file system is not writable
     */
    void supersede(String token, String node) throws AccessRefusedException, InterruptedException;

    /** The steps of a join, in their order. */
    enum Step {
        /** Asks what would prevent the join. Needs an unused token, and leaves it unused. */
        CHECK,
        /** Adds the node and returns the cluster's files. Needs an unused token. */
        ADD,
        /** Reports that the node has stored the files. Possible once, after {@link #ADD}. */
        CONFIRM,
        /** Withdraws the node. Possible once, after {@link #ADD}. */
        CANCEL
    }
}
