package org.quorate.gate;

import java.util.Optional;

/**
 * A service that tests the functions of a feature. The health gate runs it before and after a change, and requires afterwards what passed
 * before. A test must not change the configuration, a service or a power state, and must not activate an idle feature.
 */
public interface FunctionTests {
    /** The test of one function. An exception is a failure. */
    @FunctionalInterface
    interface Test {
        /** Returns the problem, or empty if the function works. May be interrupted. */
        Optional<String> run() throws Exception;
    }

    /** One run of the tests. The name of a function identifies it across runs, and is the subject of the message. */
    interface Round {
        /** Returns whether the change replaces or reconfigures the bundle with this symbolic name. */
        boolean changes(String bundle);

        /** Runs a test on the caller's thread. Its failure is final, so the change is rolled back at once. */
        void validate(String function, Test test) throws InterruptedException;

        /** Starts a test on a thread of its own. A failure is retried until the gate's timeout. */
        void probe(String function, Test test);

        /**
         * Starts a test that logs in to a device, which may lock the account after a few failures. The second problem that it returns is
         * final. An exception means that the device was not contacted, and is retried until the gate's timeout.
         */
        default void probeLogin(String function, Test test) {
            probe(function, test);
        }
    }

    /**
     * Passes each configured function to the round. A function that is omitted counts as no longer configured.
     *
     * @throws Exception if the functions cannot be listed, for example because a service is missing; the rest of them then fail
     */
    void run(Round round) throws Exception;
}
