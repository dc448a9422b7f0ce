package org.quorate.guest.qemu.config;

/** Reports an invalid or unsupported value. The message gives the problem and the remedy, but not the key. */
final class InvalidSetting extends Exception {
    private static final long serialVersionUID = 1L;

    InvalidSetting(String message) {
        super(message);
    }
}
