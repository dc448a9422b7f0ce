package org.quorate.fence.ipmi;

/** A service processor refused something, or did not answer. */
class IpmiException extends Exception {
    private static final long serialVersionUID = 1;

    IpmiException(String message) {
        super(message);
    }
}
