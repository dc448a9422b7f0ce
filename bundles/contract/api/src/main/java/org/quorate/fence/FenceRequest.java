package org.quorate.fence;

/**
 * A request to fence a node.
 *
 * @param node node name
 * @param action the action to perform
 * @param user the requesting user, such as {@code root@pam}, or {@link org.quorate.access.UserConfig#AUTOMATIC}
 * @param member whether to proceed even if the node is an active member of this partition, or the {@link FenceLimit} is reached
 */
public record FenceRequest(String node, FenceAction action, String user, boolean member) {}
