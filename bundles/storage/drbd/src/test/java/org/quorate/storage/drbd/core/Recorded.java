package org.quorate.storage.drbd.core;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Objects;

/** The output of {@code drbdsetup status --verbose} and {@code drbdadm get-gi} on one node with DRBD 8.4.11. */
public record Recorded(String status, String generation) {
    /** Reads a file such as {@code connected.a}. */
    public static Recorded of(String name) {
        try (var in = Objects.requireNonNull(Recorded.class.getResourceAsStream("/recorded/" + name), name)) {
            var text = new String(in.readAllBytes(), UTF_8);
            int end = text.indexOf("\n\n") + 2;
            return new Recorded(text.substring(0, end), text.substring(end).strip());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns a variant for a state that was not recorded. */
    public Recorded with(String text, String replacement) {
        if (!status.contains(text) && !generation.contains(text)) {
            throw new IllegalArgumentException("found no " + text);
        }
        return new Recorded(status.replace(text, replacement), generation.replace(text, replacement));
    }

    /** Returns the resource with its generation. */
    public Copy copy() {
        var copy = StatusOutput.parse(status).getFirst();
        return copy.withVolumes(copy.volumes().stream()
                .map(volume -> new Copy.Volume(volume.number(), volume.minor(), volume.disk(), generation))
                .toList());
    }

    /** Returns the inspection of a resource that allows two primaries, and that nothing uses. */
    public Inspection idle() {
        return new Inspection(copy(), true, List.of(), List.of());
    }
}
