package org.quorate.guest.service;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.quorate.storage.StorageException;
import org.quorate.storage.Volume;
import org.quorate.storage.Volumes;

/** Volumes in memory. The storage {@code full} has no space. */
final class FakeVolumes implements Volumes {
    final Set<String> existing = ConcurrentHashMap.newKeySet();
    final Set<String> active = ConcurrentHashMap.newKeySet();
    final Set<String> unmounted = ConcurrentHashMap.newKeySet();
    final Set<String> undeletable = new HashSet<>();
    final Set<String> corrupt = new HashSet<>();
    volatile Runnable onActivate = () -> {};

    volatile Runnable onCopy = () -> {};
    volatile boolean createsFiles;
    final List<String> copies = new CopyOnWriteArrayList<>();
    private final Map<String, Long> sizes = new ConcurrentHashMap<>();
    private final Path root;
    private final Map<String, String> files;

    FakeVolumes(Map<String, String> files, Path root) {
        this.root = root;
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

    private Volume describe(String id) {
        var content = id.contains(":iso/") ? "iso" : id.contains(":vztmpl/") ? "vztmpl" : "images";
        return new Volume(id, path(id), "raw", content, sizes.getOrDefault(id, 1L << 30), OptionalLong.empty(), false);
    }

    @Override
    public List<Volume> list(String storage) throws StorageException {
        if (unmounted.contains(storage)) {
            throw new StorageException("cannot read " + storage);
        }
        return existing.stream()
                .filter(id -> id.startsWith(storage + ":"))
                .map(this::describe)
                .toList();
    }

    @Override
    public Optional<Volume> find(String volume) {
        return Optional.of(volume)
                .filter(id -> existing.contains(id) && outage(id).isEmpty())
                .map(this::describe);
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
        if (name.isPresent()) {
            var id = storage + ":" + (name.get().contains("/") ? name.get() : guest + "/" + name.get() + ".raw");
            existing.add(id);
            return describe(id);
        }
        for (int number = 0; ; number++) {
            var id = "%s:%d/vm-%d-disk-%d.raw".formatted(storage, guest, guest, number);
            if (existing.add(id)) {
                if (createsFiles) {
                    write(id, new byte[(int) bytes]);
                }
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

    Path path(String id) {
        return root.resolve("volumes/" + id);
    }

    /** Creates a volume with a real file. */
    Path write(String id, byte[] data) {
        existing.add(id);
        sizes.put(id, (long) data.length);
        var _ = path(id).resolveSibling("").toFile().mkdirs();
        try {
            return Files.write(path(id), data);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public Path directory(String storage, String content) {
        var directory = path(storage + ":" + content);
        var _ = directory.toFile().mkdirs();
        return directory;
    }

    @Override
    public Volume inspect(String volume) {
        return describe(volume);
    }

    @Override
    public void copy(Volume source, Volume target, long bytesPerSecond, Consumer<String> log) {
        copies.add(source.id() + " " + target.id());
        onCopy.run();
    }

    @Override
    public void verify(Volume source, Volume copy, Consumer<String> log) throws StorageException {
        if (corrupt.contains(copy.id())) {
            throw new StorageException("the copy differs from the original");
        }
    }

    @Override
    public Volume resize(String volume, long bytes, boolean inUse) {
        sizes.put(volume, bytes);
        return describe(volume);
    }

    @Override
    public Volume makeTemplate(String volume) {
        var base = volume.replace("/vm-", "/base-");
        existing.remove(volume);
        existing.add(base);
        return describe(base);
    }
}
