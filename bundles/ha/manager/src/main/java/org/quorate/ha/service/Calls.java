package org.quorate.ha.service;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.quorate.threads.Supervised;

/** Runs each call for a service on a thread of its own. A service has one call at a time. Thread safe. */
final class Calls {
    static final String ABORTED = "the call was aborted; see the log";

    private final Map<String, Thread> threads = new ConcurrentHashMap<>();

    interface Call<T> {
        T call() throws InterruptedException;
    }

    /** Begins a call. {@code done} receives its result, or {@code aborted} if it has none. */
    <T> void begin(String service, Call<T> call, T aborted, Consumer<T> done) {
        var thread = Thread.ofVirtual().name("quorate-ha-" + service).unstarted(Supervised.logged(() -> {
            var result = aborted;
            try {
                result = call.call();
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            } finally {
                threads.remove(service, Thread.currentThread());
                done.accept(result);
            }
        }));
        threads.put(service, thread);
        thread.start();
    }

    /** Interrupts the call for a service, if one is under way. */
    void abort(String service) {
        var thread = threads.get(service);
        if (thread != null) {
            thread.interrupt();
        }
    }
}
