package org.quorate.shell.wire;

/** When the client of a command sends its standard input. The ordinal follows the {@link Hello} in its frame; nodes before 0.3.0 ignore it. */
public enum InputMode {
    /** From the start. This applies if the frame has no mode. */
    AT_ONCE,
    /** After the node has sent an empty {@link FrameType#STDIN} frame, so that a command which reads none leaves it to the script. */
    ON_REQUEST,
    /** On request, and from a terminal at which the operator can answer questions. */
    TERMINAL;

    /** Returns the frame that begins a session in this mode. */
    public Frame frame(Hello hello) {
        var plain = hello.frame();
        return this == AT_ONCE
                ? plain
                : new Frame(
                        FrameType.HELLO,
                        Frame.buffer(plain.payload().length + 1)
                                .put(plain.payload())
                                .put((byte) ordinal())
                                .array());
    }

    /** Reads the mode from the first frame of a session. */
    public static InputMode of(Frame frame) throws MalformedFrameException {
        var rest = frame.reader();
        Hello.read(rest);
        int mode = rest.hasRemaining() ? Byte.toUnsignedInt(rest.get()) : 0;
        if (mode >= values().length) {
            throw new MalformedFrameException("invalid mode of input in HELLO: " + mode);
        }
        return values()[mode];
    }
}
