package org.quorate.ha.config;

/** Something in a file cannot be used; the message says where and what. */
public final class HaConfigException extends Exception {
    private static final long serialVersionUID = 1;

    private final String key;

    /** With that reason. */
    public HaConfigException(String message) {
        this("", message);
    }

    /** Creates an error in one key of a section. */
    HaConfigException(String key, String message) {
        super(message);
        this.key = key;
    }

    /** Returns the key that is wrong; empty if the error concerns no single key. */
    String key() {
        return key;
    }
}
