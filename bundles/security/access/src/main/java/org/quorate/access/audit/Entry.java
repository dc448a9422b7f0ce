package org.quorate.access.audit;

import org.quorate.access.SecretMask;
import org.quorate.status.ClusterLog;

/**
 * One that the cluster log is to have.
 *
 * @param user as the log can show it
 * @param program that was asked
 */
record Entry(int priority, String user, String program, String text) {
    private static final int LONGEST = 64;
    private static final int MAX_ACTION_CHARS = 512;

    /** Somebody came in. The names are those that PAM gives the facts. */
    static Entry accepted(String program, String user, String from) {
        var shown = shown(user);
        return new Entry(ClusterLog.INFO, shown, program, "logged in; rhost=" + from + " user=" + shown);
    }

    /** Somebody did not. */
    static Entry refused(String program, String user, String from, String why) {
        var shown = shown(user);
        var text = "login refused; rhost=" + from + " user=" + shown + " msg=" + why;
        return new Entry(ClusterLog.ERROR, shown, program, text);
    }

    /** Returns the record of a change. A long action is shortened, so that the log does not cut off the outcome. */
    static Entry completed(String program, String user, String action, String outcome) {
        var masked = SecretMask.text(action);
        var shown = masked.length() > MAX_ACTION_CHARS ? masked.substring(0, MAX_ACTION_CHARS) + "..." : masked;
        return new Entry(ClusterLog.INFO, user, program, shown.replaceAll("\\p{Cc}", "?") + ": " + outcome);
    }

    /** What is given for a user may be anything, also text that looks like that of the log. */
    private static String shown(String user) {
        var shown = user.replaceAll("[\\s\\p{Z}\\p{C}]", "?");
        return shown.substring(0, Math.min(shown.length(), LONGEST));
    }

    /** The last of some that were not told. */
    Entry after(int others) {
        return new Entry(priority, user, program, others + " more, the last: " + text);
    }
}
