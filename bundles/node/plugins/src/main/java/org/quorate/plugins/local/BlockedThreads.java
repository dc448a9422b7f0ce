package org.quorate.plugins.local;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.osgi.framework.Bundle;
import org.osgi.framework.FrameworkUtil;
import org.quorate.threads.Supervised;

/**
 * Finds the threads of other bundles that remain in the code of a stopped one. The node calls a replacement of a built-in bundle directly,
 * so a call that never returns takes a thread of the node with it.
 */
final class BlockedThreads {
    /** Each of these threads performs one call, and is abandoned if that blocks. */
    private static final List<String> DISPOSABLE =
            List.of("quorate-plugin-", "quorate-gate-test", "quorate-configuration");

    private BlockedThreads() {}

    /** Returns the name of such a thread. No other version of the bundle may be running. */
    static Optional<String> in(Bundle stopped) {
        return Thread.getAllStackTraces().entrySet().stream()
                .filter(thread -> DISPOSABLE.stream().noneMatch(thread.getKey().getName()::startsWith))
                .filter(thread -> hasEntered(thread.getValue(), stopped))
                .map(thread -> thread.getKey().getName())
                .findFirst();
    }

    /** A thread belongs to the bundle of its outermost frame, apart from those of the JDK and the support library. */
    private static boolean hasEntered(StackTraceElement[] stack, Bundle stopped) {
        var library = FrameworkUtil.getBundle(Supervised.class);
        var inside = Arrays.asList(stack).reversed().stream()
                .filter(frame ->
                        frame.getModuleName() == null && !frame.getClassName().contains("$$Lambda"))
                .filter(frame -> library == null || !contains(library, frame))
                .map(frame -> contains(stopped, frame))
                .toList();
        return inside.indexOf(true) > 0;
    }

    private static boolean contains(Bundle bundle, StackTraceElement frame) {
        return bundle.getEntry(frame.getClassName().replace('.', '/') + ".class") != null;
    }
}
