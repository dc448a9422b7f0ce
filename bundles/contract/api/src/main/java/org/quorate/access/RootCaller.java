package org.quorate.access;

/** Acts as {@code root@pam}. Use it for the node's own work, and for shell commands, because the shell admits only root-equivalent users. */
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
