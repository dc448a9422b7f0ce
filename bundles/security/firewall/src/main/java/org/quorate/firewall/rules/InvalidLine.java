package org.quorate.firewall.rules;

/** Reports why a line of a firewall file is skipped. */
final class InvalidLine extends Exception {
    private static final long serialVersionUID = 1L;

    InvalidLine(String problem, String remedy) {
        super(problem + "; " + remedy, null, false, false);
    }
}
