package org.quorate.guest.service;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.quorate.containment.PluginCalls;
import org.quorate.containment.PluginFaultException;
import org.quorate.guest.GuestActivity;
import org.quorate.guest.GuestConsole;
import org.quorate.guest.GuestException;
import org.quorate.guest.GuestException.Kind;
import org.quorate.guest.GuestSpec;
import org.quorate.spi.guest.BlockedDisk;
import org.quorate.spi.guest.GuestRuntime;

/** Calls a runtime with a deadline for each method, and reports the plugin's faults as failures of the operation. */
record ContainedRuntime(GuestRuntime plugin) {
    private static final Duration QUERY = Duration.ofSeconds(15);
    private static final Duration CHANGE = Duration.ofMinutes(2);
    private static final Duration START = Duration.ofMinutes(15);
    private static final Duration COPY = Duration.ofHours(2);

    Optional<String> unavailable() throws GuestException, InterruptedException {
        return call("unavailable", QUERY, plugin::unavailable);
    }

    Map<String, String> check(GuestSpec guest) throws GuestException, InterruptedException {
        return call("check", QUERY, () -> new TreeMap<>(plugin.check(guest)));
    }

    Map<String, String> creationSettings() throws GuestException, InterruptedException {
        return call("creationSettings", CHANGE, () -> Map.copyOf(plugin.creationSettings()));
    }

    Set<Long> running() throws GuestException, InterruptedException {
        return call("running", QUERY, () -> Set.copyOf(plugin.running()));
    }

    Optional<GuestActivity> activity(long id) throws GuestException, InterruptedException {
        return call("activity", QUERY, () -> plugin.activity(id));
    }

    void initialize(GuestSpec guest, String key, Consumer<String> log) throws GuestException, InterruptedException {
        run("initialize", COPY, () -> plugin.initialize(guest, key, log));
    }

    void install(GuestSpec guest, Path template, Map<String, String> credentials, Consumer<String> log)
            throws GuestException, InterruptedException {
        run("install", COPY, () -> plugin.install(guest, template, credentials, log));
    }

    void requireInUse(GuestSpec guest, String key) throws GuestException, InterruptedException {
        run("requireInUse", CHANGE, () -> plugin.requireInUse(guest, key));
    }

    void resize(GuestSpec guest, String key, long bytes, Consumer<String> log)
            throws GuestException, InterruptedException {
        run("resize", COPY, () -> plugin.resize(guest, key, bytes, log));
    }

    Optional<String> layout(GuestSpec guest) throws GuestException, InterruptedException {
        return call("layout", CHANGE, () -> plugin.layout(guest));
    }

    void adoptLayout(GuestSpec guest, String layout) throws GuestException, InterruptedException {
        run("adoptLayout", CHANGE, () -> plugin.adoptLayout(guest, layout));
    }

    void start(GuestSpec guest, Consumer<String> log) throws GuestException, InterruptedException {
        run("start", START, () -> plugin.start(guest, log));
    }

    boolean shutdown(long id, Duration timeout) throws GuestException, InterruptedException {
        return call("shutdown", timeout.plus(CHANGE), () -> plugin.shutdown(id, timeout));
    }

    void stop(long id) throws GuestException, InterruptedException {
        run("stop", CHANGE, () -> plugin.stop(id));
    }

    void pause(long id, boolean paused) throws GuestException, InterruptedException {
        run("pause", CHANGE, () -> plugin.pause(id, paused));
    }

    List<BlockedDisk> blockedDisks(long id) throws GuestException, InterruptedException {
        return call("blockedDisks", QUERY, () -> List.copyOf(plugin.blockedDisks(id)));
    }

    boolean retryWrites(long id) throws GuestException, InterruptedException {
        return call("retryWrites", QUERY, () -> plugin.retryWrites(id));
    }

    void reset(long id) throws GuestException, InterruptedException {
        run("reset", CHANGE, () -> plugin.reset(id));
    }

    boolean changeMedium(GuestSpec guest, String key) throws GuestException, InterruptedException {
        return call("changeMedium", CHANGE, () -> plugin.changeMedium(guest, key));
    }

    GuestConsole console(long id, String kind, List<String> arguments) throws GuestException, InterruptedException {
        return call("console", QUERY, () -> plugin.console(id, kind, arguments));
    }

    private void run(String method, Duration timeout, PluginCalls.Action action)
            throws GuestException, InterruptedException {
        call(method, timeout, () -> {
            action.run();
            return true;
        });
    }

    private <T> T call(String method, Duration timeout, PluginCalls.Call<T> call)
            throws GuestException, InterruptedException {
        try {
            return PluginCalls.call(plugin, "GuestRuntime." + method, timeout, GuestException.class, () -> {
                try {
                    return call.call();
                } catch (InterruptedException e) {
                    throw new GuestException(Kind.FAILED, "GuestRuntime." + method + " was interrupted", e);
                }
            });
        } catch (PluginFaultException e) {
            throw new GuestException(Kind.FAILED, String.valueOf(e.getMessage()), e);
        }
    }
}
