package org.quorate.settings.replicated;

/** Settings that are not used; the message names the place in the file and the rule. */
final class BadSettingsException extends Exception {
    private static final long serialVersionUID = 1L;

    BadSettingsException(String message) {
        super(message, null, false, false);
    }
}
