package org.quorate.ha.service;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.quorate.containment.PluginCalls;
import org.quorate.containment.PluginFaultException;
import org.quorate.ha.control.Ports;
import org.quorate.spi.watchdog.Watchdog;
import org.quorate.spi.watchdog.WatchdogProvider;

/**
 * The watchdog that the setting {@code watchdog} selects. Reports every fault of a plugin as an {@link IOException}. The caller
 * serialises the calls.
 */
final class SelectedWatchdog implements Ports.WatchdogDevice {
    private static final String KERNEL = "kernel";
    private static final WatchdogProvider BUILT_IN = (device, timeout) -> new KernelWatchdog(Path.of(device), timeout);
    private static final Pattern TYPED = Pattern.compile("([a-z][a-z0-9-]*):(.*)");
    private static final Duration DEADLINE = Duration.ofSeconds(3);

    /** How long a call waits for one that was abandoned or interrupted. */
    private static final Duration EARLIER_CALL = Duration.ofMillis(500);

    /** Reserved by every call to the device that is in use. */
    private static final String DEVICE_KEY = "watchdog";

    private static final Duration MIN_TIMEOUT = Duration.ofSeconds(1);
    private static final Duration MAX_TIMEOUT = Duration.ofDays(1);

    private final Providers<WatchdogProvider> providers;
    private final ProcessMemory memory;
    private final String type;
    private final String device;
    private final Duration defaultTimeout;

    /** Stays in use while its provider is unregistered, because the device keeps running. */
    private volatile @Nullable Handle handle;

    /** The timeout on which the other nodes rely while the device runs. */
    private Duration reported = Duration.ZERO;

    private volatile boolean running;
    private volatile boolean stopPending;
    private volatile long fedNanos;

    private record Handle(WatchdogProvider provider, Watchdog watchdog) {}

    SelectedWatchdog(
            String setting, Duration defaultTimeout, Providers<WatchdogProvider> providers, ProcessMemory memory) {
        var typed = TYPED.matcher(setting);
        this.type = type(setting);
        this.device = typed.matches() ? typed.group(2) : setting;
        this.defaultTimeout = defaultTimeout;
        this.providers = providers;
        this.memory = memory;
    }

    static String type(String setting) {
        var typed = TYPED.matcher(setting);
        return typed.matches() ? typed.group(1) : KERNEL;
    }

    /** Makes the queries that precede the start of a device, and returns the problem. */
    static Optional<String> test(WatchdogProvider provider, String setting) throws IOException {
        var typed = TYPED.matcher(setting);
        var timeout = provider.watchdog(typed.matches() ? typed.group(2) : setting, MIN_TIMEOUT)
                .timeout();
        return isValid(timeout) ? Optional.empty() : Optional.of("it reports the timeout " + timeout);
    }

    private static boolean isValid(Duration timeout) {
        return timeout.compareTo(MIN_TIMEOUT) >= 0 && timeout.compareTo(MAX_TIMEOUT) <= 0;
    }

    /** Creates a registry that contains the built-in provider. */
    static Providers<WatchdogProvider> providers() {
        var providers = new Providers<WatchdogProvider>(WatchdogProvider.TYPE);
        providers.add(BUILT_IN, BUILT_IN, Map.of(WatchdogProvider.TYPE, KERNEL));
        return providers;
    }

    /** Returns whether the provider has not been registered yet, but may be soon. Any thread. */
    boolean isAwaited() {
        return handle == null && providers.isAwaited(type);
    }

    /** Returns a handle from the current provider, without adopting it. */
    private Handle current() throws IOException {
        var known = handle;
        var provider = providers.of(type).orElse(known == null ? null : known.provider());
        if (provider == null) {
            throw new IOException("this node has no plugin for watchdogs of type '" + type
                    + "'; install it, or correct the setting 'watchdog' of org.quorate.ha");
        }
        if (known != null && known.provider() == provider) {
            return known;
        }
        // A plugin never replaces the built-in handle, which keeps the device open.
        return known != null && known.provider() == BUILT_IN
                ? known
                : new Handle(
                        provider,
                        call(
                                provider,
                                queryKey(provider),
                                "WatchdogProvider.watchdog",
                                () -> provider.watchdog(device, defaultTimeout)));
    }

    /** Returns the key for queries to a provider that is not in use yet. If they block, the device can still be fed. */
    private static String queryKey(WatchdogProvider provider) {
        return DEVICE_KEY + ".query." + System.identityHashCode(provider);
    }

    private Handle adopt() throws IOException {
        var current = current();
        handle = current;
        return current;
    }

    @Override
    public Duration timeout() throws IOException {
        reported = timeout(adopt(), DEVICE_KEY);
        return reported;
    }

    private Duration timeout(Handle of, String key) throws IOException {
        var timeout = call(of.provider(), key, "Watchdog.timeout", of.watchdog()::timeout);
        if (!isValid(timeout)) {
            throw new IOException("the watchdog " + type + ":" + device + " reports the timeout " + timeout
                    + "; it must be between one second and one day");
        }
        return timeout;
    }

    @Override
    public void start() throws IOException {
        stopPending = false;
        var known = handle;
        var used = known == null ? adopt() : known; // the handle whose timeout was reported
        run(used, "Watchdog.start", used.watchdog()::start);
        fedNanos = System.nanoTime();
        running = true;
    }

    @Override
    public Optional<Duration> runningTimeout() throws IOException {
        var known = handle;
        if (known == null || known.provider() != BUILT_IN) {
            return Optional.empty(); // a plugin reports its timeout before the start
        }
        reported = timeout(known, DEVICE_KEY);
        return Optional.of(reported);
    }

    /** Returns the time since the device was last fed; zero if it is not running. Any thread. */
    Duration unfedFor(long nowNanos) {
        return running ? Duration.ofNanos(nowNanos - fedNanos) : Duration.ZERO;
    }

    /** If a new provider cannot take over, feeds through the old one and still reports the failure. */
    @Override
    public void feed() throws IOException {
        var known = Objects.requireNonNull(handle, "not started");
        try {
            if (takeOver(known)) {
                return;
            }
        } catch (IOException e) {
            feed(known);
            throw e;
        }
        feed(known);
    }

    private void feed(Handle known) throws IOException {
        run(known, "Watchdog.feed", known.watchdog()::feed);
        fedNanos = System.nanoTime();
    }

    /** Starts the device through a new provider, and returns whether there is one. */
    private boolean takeOver(Handle known) throws IOException {
        var current = current();
        if (current == known) {
            return false;
        }
        if (timeout(current, queryKey(current.provider())).compareTo(reported) > 0) {
            throw new IOException("the new provider of the watchdog has a longer timeout than other nodes rely on");
        }
        run(current, "Watchdog.start", current.watchdog()::start);
        handle = current;
        return true;
    }

    /** Uses the handle that started the device and, if that fails, a newer provider. */
    @Override
    public void stop() throws IOException {
        stopPending = running;
        var known = handle;
        var used = known == null ? adopt() : known;
        try {
            run(used, "Watchdog.stop", used.watchdog()::stop);
        } catch (IOException e) {
            var current = adopt();
            if (current == used) {
                throw e;
            }
            run(current, "Watchdog.stop", current.watchdog()::stop);
        }
        running = false;
        stopPending = false;
    }

    /** Repeats a stop that failed, because the device is no longer fed. Called on the thread that calls {@link #start}. */
    void retryStop() {
        try {
            if (stopPending) {
                stop();
            }
        } catch (IOException _) {
            // The first failure has been logged, and the next poll tries again.
        }
    }

    private interface Query<T> {
        T get() throws IOException;
    }

    private interface Action {
        void run() throws IOException;
    }

    private void run(Handle on, String operation, Action action) throws IOException {
        call(on.provider(), DEVICE_KEY, operation, () -> {
            action.run();
            return true;
        });
    }

    /** No call begins while another with the same key is under way: a late stop would disarm a device that was started again. */
    private <T> T call(WatchdogProvider provider, String key, String operation, Query<T> query) throws IOException {
        if (provider == BUILT_IN) {
            return query.get();
        }
        boolean interrupted = Thread.interrupted(); // the device must still be stopped during a shutdown
        try (var reservation = memory.reserve(key, EARLIER_CALL).orElse(null)) {
            if (reservation == null) {
                throw new IOException("an earlier call to the watchdog has not returned");
            }
            return PluginCalls.call(provider, operation, DEADLINE, IOException.class, reservation.during(query::get));
        } catch (PluginFaultException e) {
            throw new IOException(e.getMessage(), e);
        } catch (InterruptedException e) {
            interrupted = true;
            throw new IOException(operation + " was interrupted", e);
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
