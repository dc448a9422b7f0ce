package org.quorate.ipc.corosync;

import java.nio.ByteBuffer;
import org.quorate.ipc.Messages;

/** The status codes of replies. */
enum Status {
    OK(1),
    LIBRARY(2),
    TRY_AGAIN(6),
    INVALID_PARAM(7),
    NO_MEMORY(8),
    BAD_HANDLE(9),
    BUSY(10),
    ACCESS(11),
    NOT_EXIST(12),
    NAME_TOO_LONG(13),
    EXIST(14),
    INTERRUPT(16),
    NAME_NOT_FOUND(17),
    NO_RESOURCES(18),
    NOT_SUPPORTED(19),
    FAILED_OPERATION(21),
    TOO_BIG(26),
    NO_SECTIONS(27);

    private final int code;

    Status(int code) {
        this.code = code;
    }

    /** Creates a reply or event with this status and a zeroed body. */
    ByteBuffer message(int id, int size) {
        return Messages.create(id, size, code);
    }

    /** Creates a reply without a body. */
    ByteBuffer message(int id) {
        return message(id, Messages.HEADER_BYTES);
    }
}
