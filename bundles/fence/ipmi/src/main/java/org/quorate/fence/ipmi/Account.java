package org.quorate.fence.ipmi;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * Who asks.
 *
 * @param user name of a user of the service processor
 * @param privilege 2 user, 3 operator, 4 administrator
 */
record Account(String user, String password, int privilege) {
    private static final int BY_NAME = 0x10;

    /** The role that is asked for, and the name, as they go into the sums. */
    byte[] role() {
        var name = user.getBytes(UTF_8);
        var bytes = new byte[2 + name.length];
        bytes[0] = (byte) (BY_NAME | privilege);
        bytes[1] = (byte) name.length;
        System.arraycopy(name, 0, bytes, 2, name.length);
        return bytes;
    }

    byte[] key() {
        return password.getBytes(UTF_8);
    }
}
