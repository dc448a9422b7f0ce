package org.quorate.provisioning;

import java.util.Optional;

/**
 * Joins the local node to an existing cluster.
 *
 * @param host {@code HOST} or {@code HOST:PORT} of a member's REST API
 * @param fingerprint the SHA-256 fingerprint of that member's certificate; if absent, the operator must confirm it
 * @param force whether to proceed although a check fails
 */
public record JoinRequest(
        String host, NodeSpec node, Optional<String> fingerprint, Credentials credentials, boolean force)
        implements Request {}
