package org.quorate.filter;

/**
 * A line of a firewall file that is skipped, or does not have its full effect.
 *
 * @param file the path in the cluster file system
 * @param line starting at 1
 * @param field the option, or the part of a rule, whose invalid value causes the line to be skipped; named as in the REST API. Empty for
 *     other problems.
 */
public record FirewallProblem(String file, int line, String message, String remedy, String field) {
    @Override
    public String toString() {
        return file + ":" + line + ": " + message + "; " + remedy;
    }
}
