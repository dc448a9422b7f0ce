package com.example.shell;

import java.util.Optional;
import java.util.concurrent.Semaphore;
import org.apache.felix.service.command.Converter;
import org.apache.felix.service.command.Descriptor;
import org.apache.felix.service.command.Parameter;
import org.quorate.spi.command.ResultRenderer;

/** A command, converter and renderer with one bug. */
public final class FaultyPlugin implements Converter, ResultRenderer, AutoCloseable {
    /** The ordinary bugs of a plugin. */
    public enum Bug {
        ERROR,
        NULL,
        BLOCK
    }

    private final Bug bug;
    private final Semaphore entered = new Semaphore(0);
    private final Semaphore release = new Semaphore(0);

    public FaultyPlugin(Bug bug) {
        this.bug = bug;
    }

    private <T> T fail() {
        entered.release();
        if (bug == Bug.ERROR) {
            throw new NoClassDefFoundError("com/example/Missing");
        }
        if (bug == Bug.BLOCK) {
            release.acquireUninterruptibly();
        }
        return null;
    }

    /** Waits until the faulty code has been called. */
    public void awaitCall() throws InterruptedException {
        entered.acquire();
    }

    /** The faulty command. */
    public String faulty() {
        return fail();
    }

    /** Returns a result with a faulty {@code toString}. */
    public Object result() {
        return new Object() {
            @Override
            public String toString() {
                return fail();
            }
        };
    }

    /** A correct command. */
    public int add(
            @Descriptor("the amount") @Parameter(names = "--by", absentValue = "1") int amount,
            @Descriptor("a number") int number) {
        return number + amount;
    }

    @Override
    public Optional<String> render(Object result) {
        return fail();
    }

    @Override
    public Object convert(Class<?> type, Object value) {
        return fail();
    }

    @Override
    public CharSequence format(Object target, int level, Converter escape) {
        return fail();
    }

    @Override
    public void close() {
        release.release(Short.MAX_VALUE);
    }
}
