package org.quorate.fence;

/**
 * What is to be done.
 *
 * @param node its name
 * @param action what to do with it
 * @param user who wants it, as {@code root@pam}
 * @param member whether it may be a member of this partition, which works
 */
public record FenceRequest(String node, FenceAction action, String user, boolean member) {}
