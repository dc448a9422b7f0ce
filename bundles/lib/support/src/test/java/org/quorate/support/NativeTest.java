package org.quorate.support;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.foreign.FunctionDescriptor;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.WrongMethodTypeException;
import java.util.List;
import org.junit.jupiter.api.Test;

class NativeTest {
    private static final int ENOENT = 2;
    private static final int EINTR = 4;
    private static final int EBADF = 9;
    private static final MethodHandle OPEN =
            Native.linkVariadic("open", FunctionDescriptor.of(JAVA_INT, ADDRESS, JAVA_INT), 2);
    private static final MethodHandle CLOSE = Native.linkWithErrno("close", FunctionDescriptor.of(JAVA_INT, JAVA_INT));

    private static int open(String path) {
        return (int) Native.call((arena, errno) -> (int) OPEN.invokeExact(errno, arena.allocateFrom(path), 0));
    }

    private static long close(int descriptor) {
        return Native.call((_, errno) -> (int) CLOSE.invokeExact(errno, descriptor));
    }

    @Test
    void aCallReturnsItsResultOrTheNegatedErrno() {
        assertThat(close(open("/dev/null"))).isZero();
        assertThat(close(-1)).isEqualTo(-EBADF);
        assertThat(open("/no/such/file")).isEqualTo(-ENOENT);
        assertThat(Native.describe(-ENOENT)).isEqualTo("No such file or directory");
    }

    @Test
    void onlyARestartingCallIsRepeatedAfterASignal() {
        var errors = List.of(EINTR, EINTR, EINTR, EBADF).iterator();
        Native.Call failing = (_, errno) -> {
            errno.set(JAVA_INT, 0, errors.next());
            return -1;
        };
        assertThat(Native.call(failing)).isEqualTo(-EINTR);
        assertThat(Native.callRestarting(failing)).isEqualTo(-EBADF);
    }

    @Test
    void aDefectIsNotReportedAsAnErrno() {
        assertThatThrownBy(() -> Native.call((_, _) -> (int) CLOSE.invokeExact(-1)))
                .isInstanceOf(WrongMethodTypeException.class);
        assertThatThrownBy(() -> Native.address("no_such_function")).hasMessageContaining("no_such_function");
    }
}
