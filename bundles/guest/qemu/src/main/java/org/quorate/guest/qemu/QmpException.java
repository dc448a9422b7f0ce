package org.quorate.guest.qemu;

import java.io.IOException;

/** Reports that QEMU refused a command. Unlike after other I/O errors, the outcome is known and the connection stays usable. */
public final class QmpException extends IOException {
    private static final long serialVersionUID = 1L;

    QmpException(String command, String description) {
        super("QEMU refused " + command + ": " + description);
    }
}
