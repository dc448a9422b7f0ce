package org.quorate.shell.wire;

import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What a client reports about itself. The bit of each ordinal is in the byte after the {@link InputMode}; nodes before 0.4.0 ignore it. */
public enum ClientTrait {
    /** The user has set {@code NO_COLOR}. */
    NO_COLOR,

    /** The client is the node's SSH server. */
    SSH;

    /** Returns the traits that the environment of a user implies; the set can be modified. */
    public static Set<ClientTrait> of(Map<String, String> environment) {
        return environment.getOrDefault("NO_COLOR", "").isEmpty()
                ? EnumSet.noneOf(ClientTrait.class)
                : EnumSet.of(NO_COLOR);
    }

    /** Reads the traits from the first frame of a session. Unknown bits are ignored. */
    public static Set<ClientTrait> of(Frame frame) throws MalformedFrameException {
        var rest = frame.reader();
        Hello.read(rest);
        int bits = rest.remaining() < 2 ? 0 : rest.get(rest.position() + 1);
        return Stream.of(values()).filter(trait -> (bits & trait.bit()) != 0).collect(Collectors.toUnmodifiableSet());
    }

    /** Returns the frame that begins a session. */
    public static Frame frame(Hello hello, InputMode mode, Set<ClientTrait> traits) {
        var plain = hello.frame().payload();
        return new Frame(
                FrameType.HELLO,
                Frame.buffer(plain.length + 2)
                        .put(plain)
                        .put((byte) mode.ordinal())
                        .put((byte) traits.stream().mapToInt(ClientTrait::bit).sum())
                        .array());
    }

    private int bit() {
        return 1 << ordinal();
    }
}
