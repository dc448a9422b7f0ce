package org.quorate.operations;

import org.quorate.access.Caller;

/** The user of a shell session. The shell admits only users who can obtain every privilege. */
public record LocalCaller(String name) implements Caller {
    @Override
    public String getName() {
        return name;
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
