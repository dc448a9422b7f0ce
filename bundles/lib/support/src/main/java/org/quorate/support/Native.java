package org.quorate.support;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;

/**
 * Links C functions and reads their {@code errno}. Callers keep each handle in a {@code static final} field and use
 * {@code invokeExact}. Loading this class links no function, and a call neither locks nor logs. Thread safe.
 */
@SuppressWarnings("restricted")
public final class Native {
    /** The layout of the segment that receives {@code errno}. Concurrent calls need separate segments. */
    public static final MemoryLayout ERRNO = Linker.Option.captureStateLayout();

    private static final Linker LINKER = Linker.nativeLinker();
    private static final Linker.Option CAPTURE = Linker.Option.captureCallState("errno");
    private static final long ERRNO_OFFSET = ERRNO.byteOffset(MemoryLayout.PathElement.groupElement("errno"));
    private static final int EINTR = 4;

    /** Invokes a function that reports a failure with a negative result and {@code errno}. */
    public interface Call {
        /** Returns the function's result. The arena is closed after the call. */
        long invoke(Arena arena, MemorySegment errno) throws Throwable;
    }

    /** A holder, so that the function is linked only after a failure. */
    private static final class Messages {
        static final MethodHandle STRERROR = link("strerror", FunctionDescriptor.of(ADDRESS, JAVA_INT));
    }

    private Native() {}

    /** Returns the address of a function of the C library. */
    public static MemorySegment address(String name) {
        return LINKER.defaultLookup().findOrThrow(name);
    }

    /** Links a function of the C library whose {@code errno} is not needed. */
    public static MethodHandle link(String name, FunctionDescriptor signature) {
        return link(address(name), signature);
    }

    /** Links a function of any library. */
    public static MethodHandle link(MemorySegment address, FunctionDescriptor signature) {
        return LINKER.downcallHandle(address, signature);
    }

    /** Links a function of the C library. The handle's first argument is an {@link #ERRNO} segment. */
    public static MethodHandle linkWithErrno(String name, FunctionDescriptor signature) {
        return LINKER.downcallHandle(address(name), signature, CAPTURE);
    }

    /** Links all functions of one signature. The handle's first arguments are an {@link #address} and an {@link #ERRNO} segment. */
    public static MethodHandle linkWithErrno(FunctionDescriptor signature) {
        return LINKER.downcallHandle(signature, CAPTURE);
    }

    /** Links a variadic function of the C library. The handle's first argument is an {@link #ERRNO} segment. */
    public static MethodHandle linkVariadic(String name, FunctionDescriptor signature, int fixedArguments) {
        return LINKER.downcallHandle(address(name), signature, CAPTURE, Linker.Option.firstVariadicArg(fixedArguments));
    }

    /** Returns a function pointer that is valid until the arena closes. An exception from the target terminates the JVM. */
    public static MemorySegment callback(MethodHandle target, FunctionDescriptor signature, Arena arena) {
        return LINKER.upcallStub(target, signature, arena);
    }

    /** Returns the result of a call, or the negated errno. Allocates memory, so hot paths use {@link #result} instead. */
    public static long call(Call call) {
        try (var arena = Arena.ofConfined()) {
            var errno = arena.allocate(ERRNO);
            return result(call.invoke(arena, errno), errno);
        } catch (Throwable thrown) {
            throw unchecked(thrown);
        }
    }

    /** As {@link #call}, but repeats the call after {@code EINTR}. Not for {@code close}, which always releases the descriptor. */
    public static long callRestarting(Call call) {
        long result;
        do {
            result = call(call);
        } while (result == -EINTR);
        return result;
    }

    /** Returns a function's result, or the negated errno if the result is negative. */
    public static long result(long result, MemorySegment errno) {
        return result >= 0 ? result : -errno.get(JAVA_INT, ERRNO_OFFSET);
    }

    /** Returns the text for a negated errno. */
    public static String describe(long result) {
        try {
            var text = (MemorySegment) Messages.STRERROR.invokeExact((int) -result);
            return text.reinterpret(Integer.MAX_VALUE).getString(0);
        } catch (Throwable thrown) {
            throw unchecked(thrown);
        }
    }

    /** Returns the exception to throw for a failed {@code invokeExact}, which is a defect of the caller. Rethrows an error. */
    public static RuntimeException unchecked(Throwable thrown) {
        if (thrown instanceof Error error) {
            throw error;
        }
        return thrown instanceof RuntimeException e ? e : new IllegalStateException("cannot call a C function", thrown);
    }
}
