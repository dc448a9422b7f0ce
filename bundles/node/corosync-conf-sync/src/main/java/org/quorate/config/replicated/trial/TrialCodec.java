package org.quorate.config.replicated.trial;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.quorate.config.replicated.trial.TrialMessage.Abort;
import org.quorate.config.replicated.trial.TrialMessage.Running;
import org.quorate.config.replicated.trial.TrialMessage.Start;

/**
 * The wire format, in little endian. Node lists and UTF-8 texts begin with a 32-bit count. Later releases may append fields.
 *
 * <pre>
 * Start   | 1 | id u64 | base u64 | version u64 | window in ms u32 | nodes | text |
 * Running | 2 | id u64 | base u64 | nodes |
 * Abort   | 3 | id u64 | reason |
 * </pre>
 */
public final class TrialCodec {
    private static final byte START = 1;
    private static final byte RUNNING = 2;
    private static final byte ABORT = 3;
    private static final int MAX_FIXED_BYTES = 37;

    private TrialCodec() {}

    /** Returns the bytes of a message. */
    public static ByteBuffer encode(TrialMessage message) {
        return switch (message) {
            case Start(var trial) -> {
                byte[] text = trial.text().getBytes(StandardCharsets.UTF_8);
                var out = begin(
                                START,
                                trial.id(),
                                Integer.BYTES * trial.participants().size() + text.length)
                        .putLong(trial.base())
                        .putLong(trial.version())
                        .putInt((int) trial.window().toMillis());
                yield putNodes(out, trial.participants())
                        .putInt(text.length)
                        .put(text)
                        .flip();
            }
            case Running(long id, long base, var nodes) ->
                putNodes(begin(RUNNING, id, Integer.BYTES * nodes.size()).putLong(base), nodes)
                        .flip();
            case Abort(long id, var reason) -> {
                byte[] text = reason.getBytes(StandardCharsets.UTF_8);
                yield begin(ABORT, id, text.length)
                        .putInt(text.length)
                        .put(text)
                        .flip();
            }
        };
    }

    /** Returns the message; empty if it is truncated or of an unknown type. */
    public static Optional<TrialMessage> decode(ByteBuffer bytes) {
        var in = bytes.duplicate().order(ByteOrder.LITTLE_ENDIAN);
        try {
            byte type = in.get();
            long id = in.getLong();
            return switch (type) {
                case START -> Optional.of(new Start(trial(id, in)));
                case RUNNING -> Optional.of(new Running(id, in.getLong(), nodes(in)));
                case ABORT -> Optional.of(new Abort(id, text(in)));
                default -> Optional.empty();
            };
        } catch (BufferUnderflowException _) {
            return Optional.empty();
        }
    }

    private static Trial trial(long id, ByteBuffer in) {
        long base = in.getLong();
        long version = in.getLong();
        var window = Duration.ofMillis(Integer.toUnsignedLong(in.getInt()));
        return new Trial(id, base, version, window, nodes(in), text(in));
    }

    private static ByteBuffer begin(byte type, long id, int variableBytes) {
        return ByteBuffer.allocate(MAX_FIXED_BYTES + variableBytes)
                .order(ByteOrder.LITTLE_ENDIAN)
                .put(type)
                .putLong(id);
    }

    private static ByteBuffer putNodes(ByteBuffer out, Set<Integer> nodes) {
        out.putInt(nodes.size());
        nodes.forEach(out::putInt);
        return out;
    }

    private static Set<Integer> nodes(ByteBuffer in) {
        var nodes = new HashSet<Integer>();
        for (int left = count(in); left > 0; left--) {
            nodes.add(in.getInt());
        }
        return nodes;
    }

    private static String text(ByteBuffer in) {
        var text = new byte[count(in)];
        in.get(text);
        return new String(text, StandardCharsets.UTF_8);
    }

    private static int count(ByteBuffer in) {
        int count = in.getInt();
        if (count < 0 || count > in.remaining()) {
            throw new BufferUnderflowException();
        }
        return count;
    }
}
