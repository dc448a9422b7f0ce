package org.quorate.guest.service;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;
import org.quorate.guest.GuestActivity;
import org.quorate.guest.GuestConsole;
import org.quorate.guest.GuestSpec;
import org.quorate.spi.guest.BlockedDisk;
import org.quorate.spi.guest.GuestRuntime;
import org.quorate.storage.Volume;

/** Runs guests in memory, and does not support the key {@code hostpci0}. */
final class FakeRuntime implements GuestRuntime {
    final Map<Long, GuestSpec> guests = new ConcurrentHashMap<>();
    final Map<Long, String> layouts = new ConcurrentHashMap<>();
    final List<String> calls = new CopyOnWriteArrayList<>();
    final CountDownLatch shuttingDown = new CountDownLatch(1);
    volatile Optional<String> unavailable = Optional.empty();
    volatile Map<String, String> credentials = Map.of();
    volatile String state = "running";
    volatile List<BlockedDisk> blocked = List.of();
    volatile boolean ignoresShutdown;
    volatile boolean blocksInShutdown;

    /** The shutdown of these guests waits for their latch. */
    final Map<Long, CountDownLatch> hanging = new ConcurrentHashMap<>();

    @Override
    public Optional<String> unavailable() {
        return unavailable;
    }

    @Override
    public Map<String, String> check(GuestSpec guest) {
        return guest.settings().containsKey("hostpci0") ? Map.of("hostpci0", "not supported") : Map.of();
    }

    @Override
    public Set<Long> running() {
        return guests.keySet();
    }

    @Override
    public Optional<GuestActivity> activity(long id) {
        return Optional.ofNullable(guests.get(id))
                .map(_ -> new GuestActivity(id, state, Map.of("uptime", 7L, "mem", 9L)));
    }

    @Override
    public void install(GuestSpec guest, Path template, Map<String, String> given, Consumer<String> log) {
        credentials = given;
        calls.add("install " + guest.volumes().keySet() + " " + guest.settings().containsKey("mp0"));
    }

    @Override
    public void start(GuestSpec guest, Consumer<String> log) {
        calls.add("start " + guest.id());
        guests.put(guest.id(), guest);
    }

    @Override
    public boolean shutdown(long id, Duration timeout) throws InterruptedException {
        calls.add("shutdown " + id + " " + timeout.toSeconds());
        shuttingDown.countDown();
        hanging.getOrDefault(id, new CountDownLatch(0)).await();
        if (blocksInShutdown) {
            new CountDownLatch(1).await();
        }
        return !ignoresShutdown && guests.remove(id) != null;
    }

    @Override
    public void stop(long id) {
        guests.remove(id);
    }

    @Override
    public void pause(long id, boolean paused) {
        calls.add((paused ? "pause " : "resume ") + id);
    }

    @Override
    public boolean changeMedium(GuestSpec guest, String key) {
        calls.add("medium " + key + " " + (guest.volumes().get(key) instanceof Volume volume ? volume.id() : "none"));
        return true;
    }

    @Override
    public GuestConsole console(long id, String kind, List<String> arguments) {
        return new GuestConsole.Program(arguments);
    }

    @Override
    public void resize(GuestSpec guest, String key, long bytes, Consumer<String> log) {
        calls.add("resize " + key + " " + bytes);
    }

    @Override
    public Optional<String> layout(GuestSpec guest) {
        return Optional.ofNullable(layouts.get(guest.id()));
    }

    @Override
    public void adoptLayout(GuestSpec guest, String layout) {
        layouts.put(guest.id(), layout);
    }

    @Override
    public List<BlockedDisk> blockedDisks(long id) {
        return blocked;
    }

    @Override
    public boolean retryWrites(long id) {
        return calls.add("retry " + id);
    }
}
