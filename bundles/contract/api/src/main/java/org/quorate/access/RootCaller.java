package org.quorate.access;

/**
 * Acts as {@code root@pam}. Use it for the node's own reads, and for shell commands, because the shell admits only root-equivalent users.
 * Record the node's own actions as {@link UserConfig#AUTOMATIC}.
 */
public record RootCaller() implements Caller {
    @Override
    public String getName() {
        return UserConfig.ROOT;
    }

    @Override
    public boolean isRoot() {
        return true;
    }

    @Override
    public boolean may(String privilege, String path) {
        return true;
    }
}
