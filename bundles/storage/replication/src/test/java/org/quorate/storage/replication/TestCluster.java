package org.quorate.storage.replication;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.quorate.guest.GuestActivity;
import org.quorate.guest.GuestControl;
import org.quorate.guest.GuestException;
import org.quorate.guest.GuestHandle;
import org.quorate.guest.GuestSpec;
import org.quorate.guest.qemu.Accelerator;
import org.quorate.guest.qemu.ImagePrograms;
import org.quorate.guest.qemu.Launch;
import org.quorate.guest.qemu.Machines;
import org.quorate.guest.qemu.replication.QemuImages;
import org.quorate.health.Finding;
import org.quorate.peer.PeerConnection;
import org.quorate.peer.Peers;
import org.quorate.plugin.kit.MemoryTree;
import org.quorate.pve.formats.GuestType;
import org.quorate.spi.guest.DiskImages;
import org.quorate.storage.ReplicationStatus;
import org.quorate.storage.StorageException;
import org.quorate.storage.Volume;
import org.quorate.storage.Volumes;
import org.quorate.tree.TreeException;
import org.quorate.tree.TreeSnapshot;

/** Nodes in one process, with real files and sockets, one shared cluster file system, and VM 100. */
final class TestCluster {
    static final long VM = 100;
    static final int DISK_BYTES = 8 << 20;

    interface Methods {
        @Nullable
        Object call(String method, Object[] arguments) throws Exception;
    }

    interface Action {
        void run() throws Exception;
    }

    /** The configuration of the VM follows {@link #owner} and {@link #settings}. */
    final MemoryTree tree = new MemoryTree() {
        @Override
        public boolean has(String path) {
            return isGuest(path) || super.has(path);
        }

        @Override
        public byte[] content(String path) throws TreeException {
            return isGuest(path) ? configuration().getBytes(UTF_8) : super.content(path);
        }

        @Override
        public TreeSnapshot snapshot() {
            var copy = new MemoryTree();
            copy.texts().putAll(texts());
            if (nodes.containsKey(owner)) {
                copy.texts().put(GuestType.QEMU.path(owner, VM), configuration());
            }
            return copy.snapshot();
        }
    };

    final Map<String, String> files = tree.texts();
    final Map<String, String> settings = new ConcurrentHashMap<>();
    final Map<String, Node> nodes = new TreeMap<>();
    final List<String> events = new CopyOnWriteArrayList<>();
    final List<Thread> receivers = new CopyOnWriteArrayList<>();
    volatile String owner = "a";
    volatile Instant now = Instant.parse("2026-01-05T10:01:00Z");
    volatile Object requestedNetwork = Optional.empty();
    boolean online = true;

    /** Runs once, when a target has read {@link #tripAt} bytes. An exception breaks the connection. */
    volatile Action trip = () -> {};

    volatile long tripAt = Long.MAX_VALUE;
    final AtomicLong received = new AtomicLong();

    TestCluster(Path root) {
        files.put("replication.cfg", "local: 100-0\n\tsource a\n\ttarget b\n");
        List.of("a", "b", "c").forEach(name -> nodes.put(name, new Node(name, root.resolve(name))));
        tree.mkdir("nodes").join();
        nodes.keySet().forEach(name -> tree.mkdir("nodes/" + name).join());
    }

    Node node(String name) {
        return Objects.requireNonNull(nodes.get(name));
    }

    static <T> T fake(Class<T> type, Methods methods) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(),
                new Class<?>[] {type},
                (_, method, arguments) -> methods.call(method.getName(), arguments)));
    }

    private boolean isGuest(String path) {
        return path.equals(GuestType.QEMU.path(owner, VM));
    }

    private String configuration() {
        return settings.entrySet().stream()
                .map(setting -> setting.getKey() + ": " + setting.getValue() + "\n")
                .collect(Collectors.joining());
    }

    /** Creates a disk on the owner, and returns its ID. */
    String addDisk(String key, String format, String options) throws Exception {
        var name = "100/vm-100-disk-" + settings.size() + "." + format;
        var id = node(owner).allocate(name, DISK_BYTES).id();
        settings.put(key, id + options);
        return id;
    }

    final class Node {
        final String name;
        final Path root;
        final Machines machines;
        final QemuImages qemu;
        final ReentrantLock reservation = new ReentrantLock();
        volatile DiskImages images;
        volatile Site site;
        volatile boolean busy;
        volatile boolean guestLocked;
        Scheduler scheduler;

        Node(String name, Path root) {
            this.name = name;
            this.root = root;
            machines = Machines.standalone(root.resolve("run"), Optional.of(Accelerator.TCG));
            qemu = new QemuImages(machines);
            images = qemu;
            restart();
        }

        /** Forgets everything that is not on disk. */
        void restart() {
            var store =
                    new ReplicaStore(name, root.resolve("state"), fake(Volumes.class, this::volumes), tree, () -> now);
            store.images = images;
            var guests = fake(
                    GuestControl.class,
                    (method, _) -> method.equals("acquire")
                            ? acquire()
                            : machines.pid(VM).stream()
                                    .mapToObj(pid -> new GuestActivity(pid, "running", Map.of()))
                                    .findFirst());
            site = new Site(
                    name,
                    tree,
                    guests,
                    fake(Peers.class, (_, arguments) -> {
                        requestedNetwork = arguments[3];
                        return connect(node((String) arguments[0]));
                    }),
                    store);
            scheduler = new Scheduler(site, () -> now, _ -> online, event -> events.add(event.type()));
        }

        private GuestHandle acquire() throws GuestException {
            if (guestLocked) {
                throw new GuestException(GuestException.Kind.CONFLICT, "VM 100 is migrating");
            }
            reservation.lock();
            return fake(GuestHandle.class, (method, _) -> switch (method) {
                case "node" -> owner;
                case "settings" -> Map.copyOf(settings);
                default -> {
                    reservation.unlock();
                    yield null;
                }
            });
        }

        Path path(String id) {
            return root.resolve("images").resolve(id.substring(id.indexOf(':') + 1));
        }

        Volume volume(String id) throws IOException {
            boolean raw = id.endsWith("raw");
            long bytes = raw ? Files.size(path(id)) : DISK_BYTES;
            return new Volume(id, path(id), raw ? "raw" : "qcow2", "images", bytes, OptionalLong.of(VM), false);
        }

        Volume allocate(String name, long bytes) throws Exception {
            var file = path("local:" + name);
            Files.createDirectories(file.getParent());
            Files.createFile(file);
            if (name.endsWith("raw")) {
                try (var raw = new RandomAccessFile(file.toFile(), "rw")) {
                    raw.setLength(bytes);
                }
            } else {
                ImagePrograms.create(file, bytes);
            }
            return volume("local:" + name);
        }

        Volume resize(String id, long bytes) throws IOException {
            try (var raw = new RandomAccessFile(path(id).toFile(), "rw")) {
                raw.setLength(bytes);
            }
            return volume(id);
        }

        private Object volumes(String method, Object[] arguments) throws Exception {
            var id = (String) arguments[0];
            return switch (method) {
                case "find" -> Files.exists(path(id)) ? Optional.of(volume(id)) : Optional.empty();
                case "activate" -> volume(id);
                case "allocate" -> allocate((String) ((Optional<?>) arguments[2]).orElseThrow(), (Long) arguments[4]);
                case "requireDisposable" -> {
                    if (busy) {
                        throw new StorageException(id + " is in use");
                    }
                    yield true;
                }
                case "resize" -> resize(id, (Long) arguments[1]);
                case "free" -> Files.deleteIfExists(path(id));
                default -> throw new UnsupportedOperationException(method);
            };
        }

        private PeerConnection connect(Node target) throws IOException {
            received.set(0);
            try (var server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
                var client = new Socket(server.getInetAddress(), server.getLocalPort());
                var accepted = server.accept();
                receivers.add(Thread.ofPlatform().start(() -> {
                    try (accepted) {
                        new Receiver(target.site).serve(connection(name, accepted, new Tripwire(accepted)));
                    } catch (IOException | InterruptedException _) {
                        // The source sees the closed connection.
                    }
                }));
                return connection(target.name, client, client.getInputStream());
            }
        }

        /** Runs what is due, and waits for both ends. */
        ReplicationStatus tick() throws Exception {
            scheduler.tick();
            scheduler.await(Duration.ofMinutes(2));
            for (var receiver : receivers) {
                receiver.join();
            }
            return job().status();
        }

        LocalJob job() {
            return scheduler.find("100-0").orElseThrow();
        }

        ReplicationStatus run() throws Exception {
            now = now.plus(Duration.ofHours(1));
            return tick();
        }

        /** Runs the job, which must succeed, and returns the bytes that it sent. */
        long replicate() throws Exception {
            var status = run();
            assertThat(status.error()).isEmpty();
            assertThat(status.lastSync()).contains(now);
            return status.bytes();
        }

        void start() throws Exception {
            site.store().beforeStart(VM, settings);
            var volumes = new HashMap<String, Volume>();
            for (var disk : ReplicatedDisks.all(settings)) {
                volumes.put(disk.key(), volume(disk.volume()));
            }
            volumes.keySet().removeIf(key -> key.startsWith("unused"));
            var all = new HashMap<>(settings);
            all.put("memory", "32");
            machines.launch(new GuestSpec(VM, all, List.of(), volumes), Launch.paused(), _ -> {});
        }

        /** Fills a range through the guest's device. */
        void write(String key, int value, long offset, long length) throws Exception {
            var device = key.startsWith("virtio") ? key + "/virtio-backend" : key;
            var line = "qemu-io -d " + device + " \"write -P " + value + " " + offset + " " + length + "\"";
            try (var qmp = machines.monitor(VM)) {
                assertThat(qmp.execute("human-monitor-command", Map.of("command-line", line)))
                        .hasToString("\"\"");
            }
        }

        /** Fills a range of a volume that no guest uses. */
        void fill(String id, int value, long offset, int length) throws Exception {
            var data = new byte[length];
            Arrays.fill(data, (byte) value);
            try (var image = qemu.open(volume(id), true)) {
                image.write(offset, data);
                image.flush();
            }
        }

        /** Describes a volume that no guest uses as runs of equal bytes, such as {@code 0*512 7*1024}. */
        String content(String id) throws Exception {
            var data = ByteBuffer.allocate(DISK_BYTES);
            try (var image = qemu.open(volume(id), false)) {
                while (data.hasRemaining()) {
                    data.put(image.read(data.position(), Wire.WINDOW_BYTES));
                }
            }
            var runs = new ArrayList<String>();
            for (int start = 0, end = 1; end <= DISK_BYTES; end++) {
                if (end == DISK_BYTES || data.get(end) != data.get(start)) {
                    runs.add(data.get(start) + "*" + (end - start));
                    start = end;
                }
            }
            runs.set(runs.size() - 1, runs.getLast().replaceFirst("^0\\*.*", ""));
            return String.join(" ", runs).strip();
        }

        List<String> findings() throws Exception {
            return new ReplicaSurvey(site).run().stream().map(Finding::message).toList();
        }

        List<String> fileNames() throws IOException {
            return StateFile.names(root.resolve("images/100"));
        }
    }

    private final class Tripwire extends FilterInputStream {
        private final Socket socket;

        Tripwire(Socket socket) throws IOException {
            super(socket.getInputStream());
            this.socket = socket;
        }

        @Override
        public int read(byte[] buffer, int offset, int length) throws IOException {
            if (received.get() >= tripAt) {
                tripAt = Long.MAX_VALUE;
                try {
                    trip.run();
                } catch (Exception e) {
                    socket.close();
                    throw new IOException(e);
                }
            }
            int count = super.read(buffer, offset, (int) Math.min(length, tripAt - received.get()));
            received.addAndGet(Math.max(0, count));
            return count;
        }
    }

    private static PeerConnection connection(String node, Socket socket, InputStream input) throws IOException {
        socket.setTcpNoDelay(true);
        return fake(PeerConnection.class, (method, _) -> switch (method) {
            case "node" -> node;
            case "input" -> input;
            case "output" -> socket.getOutputStream();
            case "timeout" -> null;
            case "ringLinkNotice" -> Optional.of("a notice about the ring");
            default -> {
                socket.close();
                yield null;
            }
        });
    }
}
