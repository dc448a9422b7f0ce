package org.quorate.guest;

import java.nio.file.Path;
import java.util.List;

/** Describes how a program on this machine connects the operator's terminal to a guest. */
public sealed interface GuestConsole {
    /** A Unix socket that carries the bytes of a serial port. */
    record Socket(Path path) implements GuestConsole {}

    /** A program to run on the operator's terminal, without a shell. */
    record Program(List<String> command) implements GuestConsole {
        /** Copies the command. */
        public Program {
            command = List.copyOf(command);
        }
    }
}
