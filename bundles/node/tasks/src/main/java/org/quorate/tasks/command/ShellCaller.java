package org.quorate.tasks.command;

import org.quorate.access.Caller;

/** The caller of a shell command. It has every privilege, because the shell admits only root-equivalent users. */
final class ShellCaller implements Caller {
    @Override
    public String getName() {
        return "root@pam";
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
