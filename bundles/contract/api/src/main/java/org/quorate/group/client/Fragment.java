package org.quorate.group.client;

/**
 * The place of a fragment in a large message.
 *
 * @param part {@link #FIRST}, {@link #MIDDLE} or {@link #LAST}
 */
public record Fragment(int part, int totalBytes) {
    /** The first fragment. */
    public static final int FIRST = 1;

    /** Any other fragment but the last. */
    public static final int MIDDLE = 2;

    /** The last fragment. */
    public static final int LAST = 3;

    /** The maximum size of a fragment, and of a message without fragments. */
    public static final int MAX_BYTES = (1 << 20) - 1024;

    /** The maximum size of all fragments of a message. */
    public static final int MAX_TOTAL_BYTES = 64 << 20;
}
