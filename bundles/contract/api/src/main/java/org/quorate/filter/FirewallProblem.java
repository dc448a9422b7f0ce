package org.quorate.filter;

/**
 * A line of a firewall file that is skipped, or does not have its full effect.
 *
 * @param file the path in the cluster file system
 * @param line starting at 1
 */
public record FirewallProblem(String file, int line, String message, String remedy) {
    @Override
    public String toString() {
        return file + ":" + line + ": " + message + "; " + remedy;
    }
}
