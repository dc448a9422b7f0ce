package org.quorate.fence.ipmi;

/** The service processor does not have that cipher suite; it may have another. */
final class UnknownSuiteException extends IpmiException {
    private static final long serialVersionUID = 1;

    UnknownSuiteException(String message) {
        super(message);
    }
}
