package org.quorate.ha.service;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.io.Closeable;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * An open watchdog device of Linux. Uses the C library, because the JDK has no {@code ioctl}. An interrupt does not close the device.
 * Depends only on the JDK. Not thread safe.
 */
public final class WatchdogFile implements Closeable {
    private static final int O_WRONLY = 1;
    private static final int O_APPEND = 0x400;
    private static final int O_CLOEXEC = 0x80000;
    private static final long WDIOC_GETSUPPORT = 0x80285700L;
    private static final long WDIOC_GETTIMEOUT = 0x80045707L;

    /** The size of {@code struct watchdog_info}, which begins with the options. */
    private static final int RESULT_BYTES = 40;

    private static final int IDENTITY_OFFSET = 8;

    private static final int EINTR = 4;
    private static final int EINVAL = 22;
    private static final int ENOTTY = 25;
    private static final int EOPNOTSUPP = 95;

    private static final Linker.Option ERRNO = Linker.Option.captureCallState("errno");
    private static final MethodHandle OPEN = function(
            "open", FunctionDescriptor.of(JAVA_INT, ADDRESS, JAVA_INT), ERRNO, Linker.Option.firstVariadicArg(2));
    private static final MethodHandle WRITE =
            function("write", FunctionDescriptor.of(JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG), ERRNO);
    private static final MethodHandle IOCTL = function(
            "ioctl",
            FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_LONG, ADDRESS),
            ERRNO,
            Linker.Option.firstVariadicArg(2));
    private static final MethodHandle CLOSE = function("close", FunctionDescriptor.of(JAVA_INT, JAVA_INT), ERRNO);
    private static final MethodHandle STRERROR = function("strerror", FunctionDescriptor.of(ADDRESS, JAVA_INT));

    private final Path path;
    private int descriptor;

    private interface SystemCall {
        long invoke(Arena arena, MemorySegment errno) throws Throwable;
    }

    private WatchdogFile(Path path, int descriptor) {
        this.path = path;
        this.descriptor = descriptor;
    }

    /** Opens the device, <em>which starts it</em>: the machine is reset unless the caller feeds or stops it. */
    public static WatchdogFile open(Path path) throws IOException {
        long result = call((arena, errno) ->
                (int) OPEN.invokeExact(errno, arena.allocateFrom(path.toString()), O_WRONLY | O_APPEND | O_CLOEXEC));
        return new WatchdogFile(path, (int) check(result, "open", path));
    }

    /** Returns the driver's timeout in seconds; empty if the driver does not report it. */
    public OptionalInt timeoutSeconds() throws IOException {
        var seconds = query(WDIOC_GETTIMEOUT);
        return seconds.orElse(0) > 0 ? seconds : OptionalInt.empty();
    }

    /** Returns the driver's {@code WDIOF_} flags; empty if the driver does not report them. */
    public OptionalInt options() throws IOException {
        return query(WDIOC_GETSUPPORT);
    }

    /** Returns the name that the driver gives itself; empty if it does not report one. */
    public String identity() throws IOException {
        return reply(WDIOC_GETSUPPORT)
                .map(info -> info.getString(IDENTITY_OFFSET))
                .orElse("");
    }

    private OptionalInt query(long request) throws IOException {
        return reply(request).stream().mapToInt(value -> value.get(JAVA_INT, 0)).findFirst();
    }

    private Optional<MemorySegment> reply(long request) throws IOException {
        var value = Arena.ofAuto().allocate(RESULT_BYTES + 1, Integer.BYTES); // the last byte ends a string
        long result = call((_, errno) -> (int) IOCTL.invokeExact(errno, descriptor, request, value));
        if (result == -ENOTTY || result == -EINVAL || result == -EOPNOTSUPP) {
            return Optional.empty();
        }
        check(result, "query", path);
        return Optional.of(value);
    }

    /** Writes one byte, which feeds the device. After {@code V}, closing the device stops it. */
    public void write(int value) throws IOException {
        long result = call((arena, errno) ->
                (long) WRITE.invokeExact(errno, descriptor, arena.allocateFrom(JAVA_BYTE, (byte) value), 1L));
        check(result, "write to", path);
    }

    @Override
    public void close() throws IOException {
        if (descriptor >= 0) {
            int open = descriptor;
            descriptor = -1;
            // Linux releases the descriptor even if the call fails, so it must not be repeated.
            call((_, errno) -> Math.max(0, (int) CLOSE.invokeExact(errno, open)));
        }
    }

    /** Returns the result, or the negated {@code errno}. Repeats a call that a signal interrupted. */
    private static long call(SystemCall call) throws IOException {
        try (var arena = Arena.ofConfined()) {
            var errno = arena.allocate(Linker.Option.captureStateLayout());
            long result;
            do {
                result = call.invoke(arena, errno);
            } while (result < 0 && errno.get(JAVA_INT, 0) == EINTR);
            return result < 0 ? -errno.get(JAVA_INT, 0) : result;
        } catch (RuntimeException | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new IOException(e);
        }
    }

    @SuppressWarnings("restricted")
    private static long check(long result, String verb, Path path) throws IOException {
        if (result >= 0) {
            return result;
        }
        String reason;
        try {
            reason = ((MemorySegment) STRERROR.invokeExact((int) -result))
                    .reinterpret(Integer.MAX_VALUE)
                    .getString(0);
        } catch (Throwable _) {
            reason = "errno " + -result;
        }
        throw new IOException("cannot " + verb + " " + path + ": " + reason);
    }

    @SuppressWarnings("restricted")
    private static MethodHandle function(String name, FunctionDescriptor signature, Linker.Option... options) {
        var linker = Linker.nativeLinker();
        return linker.downcallHandle(linker.defaultLookup().findOrThrow(name), signature, options);
    }
}
