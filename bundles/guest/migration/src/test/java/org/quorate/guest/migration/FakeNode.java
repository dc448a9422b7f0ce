package org.quorate.guest.migration;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.quorate.guest.GuestActivity;
import org.quorate.guest.GuestControl;
import org.quorate.guest.GuestException;
import org.quorate.guest.GuestException.Kind;
import org.quorate.guest.GuestHandle;
import org.quorate.guest.GuestSpec;
import org.quorate.inventory.ClusterNode;
import org.quorate.inventory.NodeDirectory;
import org.quorate.node.NodeHome;
import org.quorate.peer.Peers;
import org.quorate.plugin.kit.MemoryTree;
import org.quorate.pve.formats.VolumeId;
import org.quorate.spi.guest.Replicas;
import org.quorate.storage.SpaceGuard;
import org.quorate.storage.StorageException;
import org.quorate.storage.Volume;
import org.quorate.storage.Volumes;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeEntry;
import org.quorate.tree.TreeError;
import org.quorate.tree.TreeException;
import org.quorate.tree.TreeStatus;

/** A machine of a {@link FakeCluster}. Its volumes are files, and survive a kill together with the journal and the guest's process. */
final class FakeNode {
    /** Thrown by every fake of a killed process, so that its threads have no further effect. */
    static final class KilledException extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    @FunctionalInterface
    interface Call {
        @Nullable
        Object apply(String method, Object[] arguments) throws Exception;
    }

    final FakeCluster cluster;
    final String name;
    final Path directory;
    volatile String process = "";
    volatile int memory;
    Optional<Replicas> replicas = Optional.empty();

    private final int id;
    private final Path disks;
    final Map<String, Path> openDisks = new HashMap<>();
    private int boots;
    private @Nullable Boot boot;

    FakeNode(FakeCluster cluster, int id, Path parent) throws IOException {
        this.cluster = cluster;
        this.id = id;
        name = "n" + id;
        directory = parent.resolve(name);
        disks = Files.createDirectories(directory.resolve("disks"));
    }

    Migrator migrator() {
        return boot().migrator;
    }

    Services services() {
        return boot().services;
    }

    NodeHome home() {
        return new NodeHome(directory.resolve("b" + boots), directory, Optional.empty(), Optional.empty());
    }

    private Boot boot() {
        synchronized (cluster) {
            if (boot == null) {
                boot = new Boot();
            }
            return boot;
        }
    }

    /** Gives the next process a copy of the journal, because the threads of this one can still write to theirs. */
    void kill(boolean machine) {
        var old = home();
        boot = null;
        boots++;
        try {
            for (var token : new Journal(old).tokens()) {
                var entry = new Journal(old).find(token);
                if (entry.isPresent()) {
                    new Journal(home()).save(entry.get());
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        cluster.open.forEach(FakeConnection::close);
        process = machine ? "" : process;
    }

    void run() {
        synchronized (cluster) {
            if (cluster.owner != this || !process.isEmpty() && memory != cluster.generation) {
                cluster.violations.add(name + " runs a guest that it does not own, or outdated memory");
            }
            if (peer().process.equals("running")) {
                cluster.violations.add("the guest runs twice");
            }
            process = "running";
            memory = ++cluster.generation;
        }
    }

    Path path(String volume) {
        return disks.resolve(volume.replace('/', '+'));
    }

    List<String> volumes() throws IOException {
        try (var files = Files.list(disks)) {
            return files.map(file -> file.getFileName().toString().replace('+', '/'))
                    .sorted()
                    .toList();
        }
    }

    private FakeNode peer() {
        return this == cluster.source ? cluster.target : cluster.source;
    }

    private Optional<Volume> find(String volume) throws IOException {
        boolean shared = volume.startsWith("nfs:");
        if (!shared && !Files.exists(path(volume))) {
            return Optional.empty();
        }
        var parsed = VolumeId.parse(volume).orElseThrow();
        var owner = parsed.owner().map(OptionalLong::of).orElseGet(OptionalLong::empty);
        long bytes = shared ? 0 : Files.size(path(volume));
        return Optional.of(
                new Volume(volume, path(volume), parsed.format().orElseThrow(), "images", bytes, owner, shared));
    }

    /** One run of the node's process. */
    final class Boot {
        private final Semaphore reservation = new Semaphore(1);
        private final Services services;
        private final Migrator migrator;

        Boot() {
            var live = new FakeLiveMigration(FakeNode.this, this);
            services = new Services(
                    name,
                    home(),
                    fake(ClusterTree.class, this::tree),
                    fake(
                            NodeDirectory.class,
                            (_, arguments) -> arguments.length == 0
                                    ? List.of(
                                            node("n1").orElseThrow(), node("n2").orElseThrow())
                                    : node((String) arguments[0])),
                    fake(GuestControl.class, this::control),
                    fake(Volumes.class, this::volume),
                    fake(Peers.class, (_, arguments) -> connect(arguments)),
                    _ -> Optional.of(live.plugin()),
                    () -> replicas);
            migrator = new Migrator(services, () -> {});
        }

        /** Surrounds each call that can fail with two steps. The call is atomic unless it belongs to a transfer, which can block. */
        <T> T fake(Class<T> type, Call call) {
            return type.cast(Proxy.newProxyInstance(
                    type.getClassLoader(), new Class<?>[] {type}, (_, method, given) -> {
                        var arguments = given == null ? new Object[0] : given;
                        var failures = List.of(method.getExceptionTypes());
                        var label = name + " " + method.getName();
                        if (failures.isEmpty()
                                || type == ClusterTree.class
                                || method.getName().equals("awaitLoaded")) {
                            return call.apply(method.getName(), arguments);
                        }
                        if (List.of("mirror", "transfer").contains(method.getName())) {
                            step(label, failures.getFirst(), Kind.FAILED);
                            var result = call.apply(method.getName(), arguments);
                            step(label + " done", failures.getFirst(), Kind.FAILED);
                            return result;
                        }
                        synchronized (cluster) {
                            step(label, failures.getFirst(), Kind.CONFLICT);
                            var result = call.apply(method.getName(), arguments);
                            // By their contracts, these leave nothing behind when they fail.
                            boolean atomic = List.of("acquire", "allocate", "connect", "start")
                                    .contains(method.getName());
                            step(label + " done", atomic ? null : failures.getFirst(), Kind.FAILED);
                            return result;
                        }
                    }));
        }

        private void step(String label, @Nullable Class<?> failure, Kind kind) throws Exception {
            synchronized (cluster) {
                requireAlive();
                boolean fails = cluster.step(label);
                requireAlive();
                if (fails && failure != null) {
                    throw failure == GuestException.class
                            ? new GuestException(kind, "injected")
                            : failure == IOException.class
                                    ? new IOException("injected")
                                    : new StorageException("injected");
                }
            }
        }

        private void requireAlive() {
            if (boot != this) {
                throw new KilledException();
            }
        }

        private Optional<ClusterNode> node(String wanted) {
            return List.of(FakeNode.this, peer()).stream()
                    .filter(node -> node.name.equals(wanted) && !(cluster.sourceRemoved && node == cluster.source))
                    .map(node -> new ClusterNode(node.id, wanted, "", node == FakeNode.this, true))
                    .findFirst();
        }

        private @Nullable Object tree(String method, Object[] arguments) throws Exception {
            synchronized (cluster) {
                var guest = cluster.type.path(cluster.owner.name, FakeCluster.GUEST);
                return switch (method) {
                    case "sync" -> {
                        requireAlive();
                        yield cluster.step(name + " sync")
                                ? CompletableFuture.failedFuture(new TreeException(TreeError.EACCES, "no quorum"))
                                : CompletableFuture.completedFuture(cluster.version);
                    }
                    case "snapshot" -> {
                        var copy = new MemoryTree();
                        copy.texts().putAll(cluster.files);
                        copy.texts().put(guest, cluster.configuration());
                        yield copy.snapshot();
                    }
                    case "has" -> guest.equals(arguments[0]);
                    case "content", "contentOrEmpty" ->
                        (guest.equals(arguments[0])
                                        ? cluster.configuration()
                                        : cluster.files.getOrDefault(arguments[0], ""))
                                .getBytes(UTF_8);
                    case "entry" -> new TreeEntry(1, 0, "", TreeEntry.Kind.FILE, 0, cluster.version, 0, 0);
                    case "list" ->
                        cluster.files.keySet().stream()
                                .filter(path -> path.startsWith("nodes/"))
                                .map(path -> new TreeEntry(
                                        2, 1, path.replaceFirst(".*/", ""), TreeEntry.Kind.FILE, 0, 0, 0, 0))
                                .toList();
                    case "writer" -> OptionalInt.of(cluster.writer);
                    case "status" -> new TreeStatus(0, 0, 0, 0, 0, true, "synced", List.of(), "");
                    case "makeFolders" -> null;
                    default -> throw new AssertionError(method);
                };
            }
        }

        private Object control(String method, Object[] arguments) throws GuestException, InterruptedException {
            if (method.equals("cancellation")) {
                throw (InterruptedException) arguments[0];
            }
            if (method.equals("staleCopyObstacle")) {
                return cluster.staleCopy;
            }
            if (method.equals("activity")) {
                return Optional.of(new GuestActivity(1, process, Map.of())).filter(_ -> !process.isEmpty());
            }
            if (!reservation.tryAcquire()) {
                throw new GuestException(Kind.CONFLICT, "in use");
            }
            var closed = new AtomicBoolean();
            return fake(GuestHandle.class, (operation, given) -> {
                if (!operation.equals("close")) {
                    return handle(operation, given);
                }
                reservation.release(closed.getAndSet(true) ? 0 : 1);
                return null;
            });
        }

        private @Nullable Object handle(String method, Object[] arguments) throws GuestException {
            if (List.of("update", "move", "start").contains(method) && cluster.owner != FakeNode.this) {
                throw new GuestException(Kind.NOT_FOUND, "not on " + name);
            }
            switch (method) {
                case "node" -> {
                    return cluster.owner.name;
                }
                case "settings" -> {
                    return Map.copyOf(cluster.settings);
                }
                case "prepare" -> {
                    var settings = new TreeMap<>(cluster.settings);
                    ((Map<?, ?>) arguments[0]).forEach((key, value) -> settings.put((String) key, (String) value));
                    return new GuestSpec(FakeCluster.GUEST, settings, List.of(), Map.of());
                }
                case "update", "move" -> {
                    if (arguments[0] instanceof Map<?, ?> changes) {
                        changes.forEach((key, value) -> cluster.settings.put((String) key, (String) value));
                        cluster.settings.values().removeIf(String::isEmpty);
                    } else {
                        cluster.owner = peer();
                    }
                    cluster.version++;
                    cluster.writer = id;
                }
                case "start" -> {
                    if (cluster.settings.containsKey("lock")) {
                        throw new GuestException(Kind.CONFLICT, "locked");
                    }
                    if (process.isEmpty()) {
                        run();
                    }
                }
                case "shutdown" -> process = "";
                default -> throw new AssertionError(method);
            }
            return null;
        }

        private @Nullable Object volume(String method, Object[] arguments) throws IOException, StorageException {
            var volume = (String) arguments[0];
            switch (method) {
                case "find" -> {
                    return find(volume);
                }
                case "spaceGuard" -> {
                    return (SpaceGuard) () -> {};
                }
                case "activate" -> {
                    return find(volume).orElseThrow();
                }
                case "allocate" -> {
                    volume += ":" + ((Optional<?>) arguments[2]).orElseThrow();
                    if (volume.endsWith(".subvol")) {
                        Files.createDirectory(path(volume));
                    } else {
                        try (var file = new RandomAccessFile(
                                Files.createFile(path(volume)).toFile(), "rw")) {
                            file.setLength((Long) arguments[4]);
                        }
                    }
                    return find(volume).orElseThrow();
                }
                case "findUser" -> {
                    return Optional.ofNullable(cluster.users.get(volume));
                }
                case "free" -> {
                    if (Files.exists(path(volume))) {
                        try (var files = Files.walk(path(volume))) {
                            files.sorted(Comparator.reverseOrder())
                                    .forEach(file -> file.toFile().delete());
                        }
                    }
                    return null;
                }
                default -> throw new AssertionError(method);
            }
        }

        private FakeConnection connect(Object[] arguments) throws IOException {
            var other = peer().boot;
            if (cluster.cut) {
                throw new IOException("unreachable");
            }
            var served = other == null ? peer().migrator() : other.migrator;
            cluster.connections.add((arguments[2].equals(true) ? "tls " : "tcp ")
                    + ((Optional<?>) arguments[3]).map(String::valueOf).orElse("-"));
            try (var listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
                var near =
                        new FakeConnection(peer().name, new Socket(listener.getInetAddress(), listener.getLocalPort()));
                var far = new FakeConnection(name, listener.accept());
                cluster.open.addAll(List.of(near, far));
                cluster.threads.add(Thread.ofPlatform().daemon().start(() -> {
                    try (far) {
                        served.serve(far);
                    } catch (IOException | InterruptedException | KilledException _) {
                        // The other end sees the connection close.
                    }
                }));
                return near;
            }
        }
    }
}
