package org.quorate.storage.service;

import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.pve.formats.StorageDefinition;
import org.quorate.pve.formats.VolumeId;
import org.quorate.pve.view.VolumeReference;
import org.quorate.storage.StorageException;
import org.quorate.storage.Volume;
import org.quorate.storage.Volumes;
import org.quorate.storage.driver.FileDriver;

/**
 * Decides which names mean one volume, or something inside it. A volume can have many: on two storages with one path, through a link, as a
 * host path, and with or without its base image. Names that cannot be told apart by their text are therefore compared as files.
 */
final class VolumeNames {
    private static final Pattern BASE = Pattern.compile(":(?:[0-9]+/)?base-[^/]+/");

    private final Volume volume;
    private final Volumes volumes;
    private final Definitions definitions;
    private final Drivers drivers;
    private final Map<String, Storage> storages = new HashMap<>();
    private final Optional<StorageDefinition> own;
    private final String plainId;
    private final String fileName;
    private final Map<String, Boolean> resolved = new HashMap<>();

    /**
     * A name in a guest's configuration.
     *
     * @param node where the name is resolved
     * @param thorough whether to look even on another storage and under another file name, which for all guests would touch every storage
     */
    record Use(long guest, VolumeReference reference, String node, boolean thorough) {}

    /** What is needed of a storage for each name. It is {@code readable} if it is enabled on this node and has a driver. */
    private record Storage(StorageDefinition definition, boolean shared, boolean readable) {}

    /** A file that may be the volume. {@code target} identifies what it blocks on if its mount is dead. */
    private record Candidate(Use use, Path path, Object target) {}

    private enum Verdict {
        SAME,
        OTHER,
        /** Only a link could make it the same. Most names of other guests are of this kind. */
        LINK
    }

    VolumeNames(Volume volume, Volumes volumes, Definitions definitions, Drivers drivers) {
        this.volume = volume;
        this.volumes = volumes;
        this.definitions = definitions;
        this.drivers = drivers;
        for (var storage : definitions.config().storages()) {
            boolean readable = storage.isOn(definitions.node())
                    && drivers.of(storage.type()).isPresent();
            storages.put(storage.id(), new Storage(storage, storage.isShared(), readable));
        }
        own = VolumeId.parse(volume.id()).map(id -> storages.get(id.storage())).map(Storage::definition);
        plainId = withoutBase(volume.id());
        fileName = fileName(volume.id());
    }

    /** Returns whether a name on some node means this volume. */
    boolean leadsHere(String name, String node, boolean thorough) throws StorageException, InterruptedException {
        var storage = VolumeId.parse(name).map(VolumeId::storage).orElse("");
        return first(List.of(new Use(0, new VolumeReference("", name, storage, false), node, thorough)))
                .isPresent();
    }

    /** Returns a use that means this volume. The number of threads and processes does not depend on the number of other volumes. */
    Optional<Use> first(List<Use> uses) throws StorageException, InterruptedException {
        var hostPaths = new ArrayList<Use>();
        var neighbors = new ArrayList<Use>();
        for (var use : uses) {
            switch (compare(use)) {
                case SAME -> {
                    return Optional.of(use);
                }
                case LINK -> (use.reference().storage().isEmpty() ? hostPaths : neighbors).add(use);
                case OTHER -> {}
            }
        }
        var candidates = new ArrayList<Candidate>();
        for (var use : locate(neighbors, candidates)) {
            if (resolvesHere(use.reference().name(), false)) {
                return Optional.of(use);
            }
        }
        for (var use : hostPaths) {
            try {
                candidates.add(new Candidate(
                        use, Path.of(use.reference().name()), use.reference().name()));
            } catch (InvalidPathException _) {
                // it names no file
            }
        }
        if (candidates.isEmpty()) {
            return Optional.empty();
        }
        var file = identify();
        return drivers.firstOnPaths(candidates, Candidate::target, other -> file.contains(other.path()))
                .map(Candidate::use);
    }

    private Verdict compare(Use use) throws StorageException, InterruptedException {
        var name = use.reference().name();
        var storage = storages.get(use.reference().storage());
        boolean visible =
                use.node().equals(definitions.node()) || volume.shared() || (storage != null && storage.shared());
        if (!visible || (storage == null && !name.startsWith("/"))) {
            return Verdict.OTHER;
        }
        if (withoutBase(name).equals(plainId)
                || isWithin(name, volume.id()) // a linked clone
                || isWithin(name, volume.path().toString())) {
            return Verdict.SAME;
        }
        boolean sameName = fileName(name).equals(fileName);
        if (storage == null) {
            return sameName ? verdict(resolvesHere(name, true)) : Verdict.LINK;
        }
        var definition = storage.definition();
        if (!storage.readable()) {
            return verdict(sameName
                    && place(definition).isPresent()
                    && place(definition).equals(own.flatMap(VolumeNames::place)));
        }
        if (use.thorough() || sameName) {
            return verdict(resolvesHere(name, sameName && !(own.isPresent() && areApart(own.get(), definition))));
        }
        return own.isPresent() && own.get().id().equals(definition.id()) ? Verdict.LINK : Verdict.OTHER;
    }

    private static Verdict verdict(boolean same) {
        return same ? Verdict.SAME : Verdict.OTHER;
    }

    private static boolean isWithin(String name, String parent) {
        return name.startsWith(parent) && (name.length() == parent.length() || name.charAt(parent.length()) == '/');
    }

    /** Adds the files of other volumes on this volume's storage to the candidates. Returns the uses that only the driver can resolve. */
    private List<Use> locate(List<Use> uses, List<Candidate> candidates) throws StorageException, InterruptedException {
        if (uses.isEmpty() || drivers.isBuiltInBlock(own.orElseThrow().type())) {
            return List.of();
        }
        var storage = definitions.settings(own.orElseThrow());
        UnaryOperator<String> withoutStorage = id -> id.substring(storage.id().length() + 1);
        var driver = drivers.of(storage.type()).orElse(null);
        var paths = new HashMap<String, Path>();
        if (driver instanceof FileDriver files) {
            paths.putAll(files.paths(
                    storage,
                    uses.stream()
                            .map(use -> withoutStorage.apply(use.reference().name()))
                            .toList()));
        } else {
            listQuietly(storage.id()).forEach(listed -> paths.put(listed.id(), listed.path()));
        }
        var unresolved = new ArrayList<Use>();
        for (var use : uses) {
            var name = use.reference().name();
            var path = paths.get(driver instanceof FileDriver ? withoutStorage.apply(name) : name);
            if (path != null) {
                candidates.add(new Candidate(use, path, storage));
            } else if (!(driver instanceof FileDriver)) {
                unresolved.add(use);
            }
        }
        return unresolved;
    }

    private List<Volume> listQuietly(String storage) throws InterruptedException {
        try {
            return volumes.list(storage);
        } catch (StorageException _) {
            return List.of(); // each name is then resolved by itself
        }
    }

    /** A guest's disks have the same names on all block storages, so a failure of one must not block a deletion on another. */
    private static boolean areApart(StorageDefinition one, StorageDefinition other) {
        var types = Stream.of(one.type(), other.type()).sorted().collect(Collectors.joining(" "));
        return types.matches("lvm(thin)? (lvm|lvmthin|rbd)") && !place(one).equals(place(other));
    }

    /** Returns where the volumes of a storage are, as far as its keys show. */
    private static Optional<String> place(StorageDefinition storage) {
        var keys = storage.section().properties();
        if (storage.type().equals("rbd")) {
            return Optional.of(String.join(
                    "/",
                    keys.getOrDefault("monhost", ""),
                    keys.getOrDefault("pool", "rbd"),
                    keys.getOrDefault("namespace", "")));
        }
        return storage.path().or(() -> Optional.ofNullable(keys.getOrDefault("path", keys.get("vgname"))));
    }

    /** A name that cannot be resolved prevents the deletion only if it is likely to be an alias. */
    private boolean resolvesHere(String name, boolean likely) throws StorageException, InterruptedException {
        var known = resolved.get(name);
        if (known == null) {
            try {
                var other = volumes.find(name).map(Volume::path);
                known = other.isPresent()
                        && drivers.onPath(
                                other.get().toString(),
                                () -> VolumeFile.of(volume.path(), drivers.rbd())
                                        .contains(other.get()));
            } catch (StorageException e) {
                if (likely) {
                    throw cannotCheck(e);
                }
                known = false;
            }
            resolved.put(name, known);
        }
        return known;
    }

    private VolumeFile identify() throws StorageException, InterruptedException {
        try {
            return drivers.onPath(volume.path().toString(), () -> VolumeFile.of(volume.path(), drivers.rbd()));
        } catch (StorageException e) {
            throw cannotCheck(e);
        }
    }

    StorageException cannotCheck(Exception e) {
        return new StorageException(
                "cannot check whether a guest uses volume " + volume.id() + ": " + e.getMessage(), e);
    }

    static String fileName(String name) {
        return name.substring(Math.max(name.lastIndexOf('/'), name.indexOf(':')) + 1);
    }

    private static String withoutBase(String id) {
        return id.contains("base-") ? BASE.matcher(id).replaceFirst(":") : id;
    }
}
