package org.quorate.history.service;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Makes one value of the file out of many, which {@link Unpacker} reads. A number is unsigned LEB128: seven bits a byte, the lowest first. A text
 * is its length and its bytes in UTF-8.
 */
final class Packer {
    private static final int FIRST_BYTES = 128;
    private static final int MOST_BYTES_OF_A_NUMBER = 10;

    private byte[] bytes = new byte[FIRST_BYTES];
    private int size;

    Packer number(long number) {
        makeRoom(MOST_BYTES_OF_A_NUMBER);
        long rest = number;
        for (; (rest & ~0x7FL) != 0; rest >>>= 7) {
            bytes[size++] = (byte) (rest | 0x80);
        }
        bytes[size++] = (byte) rest;
        return this;
    }

    Packer unsigned(int number) {
        return number(Integer.toUnsignedLong(number));
    }

    Packer text(String text) {
        byte[] encoded = text.getBytes(StandardCharsets.UTF_8);
        return number(encoded.length).bytes(encoded);
    }

    /** Who reads them knows how many they are. */
    Packer bytes(byte[] more) {
        makeRoom(more.length);
        System.arraycopy(more, 0, bytes, size, more.length);
        size += more.length;
        return this;
    }

    private void makeRoom(int more) {
        if (size + more > bytes.length) {
            bytes = Arrays.copyOf(bytes, Math.max(2 * bytes.length, size + more));
        }
    }

    /** All that was added; the next value begins. */
    byte[] take() {
        byte[] all = Arrays.copyOf(bytes, size);
        size = 0;
        return all;
    }
}
