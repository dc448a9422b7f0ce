package org.quorate.guest.service;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.access.Accounts;
import org.quorate.access.Caller;
import org.quorate.access.UserConfig;
import org.quorate.guest.GuestException;
import org.quorate.pve.formats.GuestType;
import org.quorate.storage.Volumes;
import org.quorate.tasks.Tasks;

/** The guest manager of the node n1, on fakes. */
final class TestNode {
    static final Caller ROOT = new User("root@pam", Set.of());

    /** A caller with grants of the form {@code PRIVILEGE PATH}. */
    record User(String name, Set<String> grants) implements Caller {
        @Override
        public String getName() {
            return name;
        }

        @Override
        public boolean isRoot() {
            return name.equals("root@pam");
        }

        @Override
        public boolean may(String privilege, String path) {
            return isRoot() || grants.contains("*") || grants.contains(privilege + " " + path);
        }
    }

    interface Methods {
        Object call(String method, Object[] arguments) throws Exception;
    }

    final SyncingTree tree = new SyncingTree();
    final FakeVolumes volumes;
    final FakeRuntime runtime = new FakeRuntime();
    final List<String> events = new CopyOnWriteArrayList<>();
    final List<String> taskLog = new CopyOnWriteArrayList<>();
    final GuestHost host;
    final Path root;
    volatile boolean hasStorage = true;
    volatile String jobs = "";
    GuestManager manager;
    BulkRequests.Pause pause = _ -> {};
    private final Map<String, CompletableFuture<String>> results = new ConcurrentHashMap<>();

    TestNode(Path root) throws IOException {
        this.root = root;
        volumes = new FakeVolumes(tree.texts(), root);
        Files.writeString(root.resolve("boot_id"), "first\n");
        tree.texts()
                .put(
                        "storage.cfg",
                        "dir: local\n\tpath /a\n\tcontent images,rootdir,iso,vztmpl\n\ndir: full\n\tpath /b\n\ndir: isos\n\tpath /c\n\tcontent iso\n");
        host = new GuestHost(
                new GuestFiles(tree, "n1"),
                new Reservations(),
                _ -> Optional.of(runtime),
                () -> Optional.<Volumes>of(volumes).filter(_ -> hasStorage),
                new ActiveVolumes(root.resolve("active")),
                new ProxmoxHost(root),
                event -> events.add(event.type() + " " + event.number("guest", 0) + " " + event.actor()),
                _ -> {},
                new ReplicaCheck(Optional::empty, root),
                new BootGate(() -> jobs));
        restart();
    }

    static <T> T fake(Class<T> type, Methods methods) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(),
                new Class<?>[] {type},
                (_, method, arguments) -> methods.call(method.getName(), arguments)));
    }

    static Caller user(String... grants) {
        return new User("joe@pve", Set.of(grants));
    }

    /** Splits arguments of the form {@code KEY=VALUE}. */
    static Map<String, String> parameters(String... pairs) {
        return Stream.of(pairs)
                .map(pair -> pair.split("=", 2))
                .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));
    }

    /** Replaces the manager, as a restart of the node's process does. */
    void restart() {
        var tasks = fake(Tasks.class, (_, arguments) -> {
            var upid = arguments[0] + ":" + results.size();
            var result = new CompletableFuture<String>();
            results.put(upid, result);
            Thread.startVirtualThread(() -> {
                try {
                    ((Tasks.Work) arguments[3]).run(taskLog::add);
                    result.complete("OK");
                } catch (Exception e) {
                    result.complete(e instanceof GuestException ? e.getMessage() : e.toString());
                }
            });
            return upid;
        });
        manager = new GuestManager(
                host, tasks, new BootRecord(root.resolve("boot"), root.resolve("boot_id")), time -> pause.sleep(time));
        manager.accounts = fake(Accounts.class, (method, arguments) -> {
            var users = UserConfig.parse(read("user.cfg"));
            if (method.equals("change")) {
                tree.texts()
                        .put(
                                "user.cfg",
                                ((Accounts.Change) arguments[0]).of(users).text());
            }
            return users;
        });
    }

    /** Waits for a task and returns its exit status. */
    String await(String upid) {
        return Objects.requireNonNull(results.get(upid))
                .orTimeout(60, TimeUnit.SECONDS)
                .join();
    }

    void awaitAll() {
        results.keySet().forEach(this::await);
    }

    String read(String path) {
        return tree.texts().getOrDefault(path, "");
    }

    /** Writes the file of a virtual machine, and creates its volumes. */
    void vm(long id, String... lines) {
        tree.texts().put(GuestType.QEMU.path("n1", id), String.join("\n", lines) + "\n");
        Stream.of(lines)
                .map(line -> line.replaceFirst("^[^ ]* ", "").split(",", 2)[0])
                .filter(volume -> volume.matches("local:.*|/.*"))
                .forEach(volumes.existing::add);
    }

    String config(long id) {
        return read(GuestType.QEMU.path("n1", id)) + read(GuestType.LXC.path("n1", id));
    }

    void set(Caller caller, long id, String... pairs) throws GuestException, InterruptedException {
        var type = tree.texts().containsKey(GuestType.LXC.path("n1", id)) ? "lxc" : "qemu";
        manager.configure(caller, type, id, parameters(pairs), _ -> {});
    }

    String create(Caller caller, String type, long id, String... pairs) throws GuestException, InterruptedException {
        return await(manager.create(caller, type, id, parameters(pairs)));
    }

    String power(long id, String action, String... pairs) throws GuestException, InterruptedException {
        return await(manager.power(ROOT, "qemu", id, action, parameters(pairs)));
    }

    String destroy(long id, String... pairs) throws GuestException, InterruptedException {
        return await(manager.destroy(ROOT, "qemu", id, parameters(pairs)));
    }
}
