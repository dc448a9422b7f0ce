package org.quorate.guest.lxc;

/** Reports that a value is invalid or unsupported. The message gives the problem and the remedy. */
final class SettingException extends Exception {
    private static final long serialVersionUID = 1L;

    SettingException(String message) {
        super(message);
    }
}
