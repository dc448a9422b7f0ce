package org.quorate.guest.service;

import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.quorate.storage.StorageException;
import org.quorate.storage.Volume;
import org.quorate.storage.Volumes;

/** Volumes in memory. The storage {@code full} has no space. */
final class FakeVolumes implements Volumes {
    final Set<String> existing = ConcurrentHashMap.newKeySet();
    final Set<String> active = ConcurrentHashMap.newKeySet();
    final Set<String> unmounted = ConcurrentHashMap.newKeySet();
    final Set<String> undeletable = new HashSet<>();
    volatile Runnable onActivate = () -> {};

    private final Map<String, String> files;

    FakeVolumes(Map<String, String> files) {
        this.files = files;
    }

    /** Compares only the text. */
    @Override
    public Optional<String> findUser(String volume, long guest, List<String> kept) {
        return files.entrySet().stream()
                .filter(file ->
                        file.getKey().endsWith(".conf") && file.getValue().contains(volume))
                .map(file -> "guest " + file.getKey().replaceAll(".*/|\\.conf", ""))
                .filter(user -> !user.equals("guest " + guest))
                .findFirst()
                .or(() -> Optional.of("another setting or a snapshot").filter(_ -> kept.contains(volume)));
    }

    private static Volume describe(String id) {
        var content = id.contains(":iso/") ? "iso" : id.contains(":vztmpl/") ? "vztmpl" : "images";
        return new Volume(id, Path.of("/volumes", id), "raw", content, 1 << 30, OptionalLong.empty(), false);
    }

    @Override
    public List<Volume> list(String storage) {
        return existing.stream()
                .filter(id -> id.startsWith(storage + ":"))
                .map(FakeVolumes::describe)
                .toList();
    }

    @Override
    public Optional<Volume> find(String volume) {
        return Optional.of(volume)
                .filter(id -> existing.contains(id) && outage(id).isEmpty())
                .map(FakeVolumes::describe);
    }

    @Override
    public Optional<String> outage(String volume) {
        return Optional.of(volume.split(":", 2)[0])
                .filter(unmounted::contains)
                .map(storage -> storage + " is not mounted");
    }

    @Override
    public Volume allocate(String storage, long guest, Optional<String> name, Optional<String> format, long bytes)
            throws StorageException {
        if (storage.equals("full")) {
            throw new StorageException("storage full has no space");
        }
        for (int number = 0; ; number++) {
            var id = "%s:%d/vm-%d-disk-%d.raw".formatted(storage, guest, guest, number);
            if (existing.add(id)) {
                return describe(id);
            }
        }
    }

    @Override
    public Volume activate(String volume) {
        onActivate.run();
        active.add(volume);
        return describe(volume);
    }

    @Override
    public void deactivate(String volume) {
        active.remove(volume);
    }

    @Override
    public void free(String volume) throws StorageException {
        if (undeletable.contains(volume)) {
            throw new StorageException(volume + " is busy");
        }
        existing.remove(volume);
    }
}
