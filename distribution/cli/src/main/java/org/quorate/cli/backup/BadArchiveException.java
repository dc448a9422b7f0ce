package org.quorate.cli.backup;

/** An archive cannot be restored. The message follows the name of the archive, and ends with the remedy. */
final class BadArchiveException extends Exception {
    private static final long serialVersionUID = 1L;

    BadArchiveException(String message) {
        super(message.replaceAll("\\p{Cntrl}", "?"));
    }

    static BadArchiveException damaged(String reason) {
        return new BadArchiveException(
                "is damaged, or is not a backup of Quorate (" + reason + "); use another backup");
    }
}
