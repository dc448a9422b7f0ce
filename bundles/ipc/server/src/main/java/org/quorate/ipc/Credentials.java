package org.quorate.ipc;

/** The process ID, effective user and primary group of a client, as the kernel reports them. */
public record Credentials(int pid, int uid, int gid) {
    @Override
    public String toString() {
        return "process " + pid + " (uid " + Integer.toUnsignedString(uid) + ", gid " + Integer.toUnsignedString(gid)
                + ")";
    }
}
