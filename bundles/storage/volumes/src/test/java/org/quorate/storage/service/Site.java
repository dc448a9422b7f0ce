package org.quorate.storage.service;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.quorate.storage.StorageException;
import org.quorate.storage.StorageStatus;
import org.quorate.storage.Storages;
import org.quorate.storage.Volume;
import org.quorate.storage.Volumes;
import org.quorate.storage.driver.KeyedLocks;
import org.quorate.storage.driver.LocalPaths;
import org.quorate.storage.driver.Mounts;
import org.quorate.storage.driver.StorageTools;
import org.quorate.tree.ClusterLock;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeEntry;
import org.quorate.tree.TreeError;
import org.quorate.tree.TreeException;

/** A cluster file system in memory, and nodes whose programs and mount table are files of the test. */
final class Site {
    final Map<String, String> files = new ConcurrentHashMap<>();
    final KeyedLocks locks = new KeyedLocks();
    final Path directory;
    final ClusterTree tree;
    volatile boolean quorate = true;

    private final List<String> inodes = new ArrayList<>();

    Site(Path directory, String config) throws IOException {
        this.directory = directory;
        configure(config);
        Files.createDirectories(directory.resolve("bin"));
        Files.writeString(directory.resolve("mounts"), "");
        Files.writeString(directory.resolve("calls"), "");
        tree = fake(ClusterTree.class, this::answer);
    }

    interface Answers {
        @Nullable
        Object to(String method, Object[] arguments) throws Exception;
    }

    static <T> T fake(Class<T> type, Answers answers) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(),
                new Class<?>[] {type},
                (_, method, arguments) -> answers.to(method.getName(), arguments)));
    }

    /** Replaces storage.cfg; {@code @} stands for the directory of the test. */
    void configure(String config) {
        files.put("storage.cfg", config.replace("@", directory.toString()));
    }

    NodeStorage node(String name, Path... morePrograms) {
        var path = new ArrayList<>(List.of(directory.resolve("bin")));
        path.addAll(List.of(morePrograms));
        return new NodeStorage(
                tree,
                name,
                LocalPaths.below(directory.resolve(name)),
                new StorageTools(path),
                new Mounts(directory.resolve("mounts"), directory.resolve("fstab")));
    }

    /** Installs a script that records its command line and then runs in the directory of the test. */
    void program(String name, String script) throws IOException {
        var file = directory.resolve("bin").resolve(name);
        Files.writeString(
                file, "#!/bin/sh\ncd '" + directory + "'\necho \"" + name + " $*\" >> calls\n" + script + "\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
    }

    List<String> calls() throws IOException {
        return Files.readString(directory.resolve("calls"))
                .replace(directory.toString(), "@")
                .lines()
                .toList();
    }

    Path write(String path, byte[] content) throws IOException {
        var file = directory.resolve(path);
        Files.createDirectories(file.getParent());
        return Files.write(file, content);
    }

    private Object answer(String method, Object[] arguments) throws Exception {
        var noQuorum = new TreeException(TreeError.EBUSY, "no quorum");
        return switch (method) {
            case "has" -> files.containsKey((String) arguments[0]);
            case "content" ->
                Optional.ofNullable(files.get((String) arguments[0]))
                        .orElseThrow(() -> new TreeException(TreeError.ENOENT, "no such entry"))
                        .getBytes(UTF_8);
            case "sync" -> quorate ? CompletableFuture.completedFuture(1L) : CompletableFuture.failedFuture(noQuorum);
            case "entry" -> {
                inodes.add(arguments[0] + "/");
                yield entry(inodes.size() - 1, "");
            }
            case "list" -> {
                var prefix = inodes.get(((Long) arguments[0]).intValue());
                yield files.keySet().stream()
                        .filter(path -> path.startsWith(prefix))
                        .map(path -> entry(0, path.substring(prefix.length()).split("/", 2)[0]))
                        .distinct()
                        .toList();
            }
            case "lock" -> {
                var name = (String) arguments[0];
                if (!quorate || !locks.acquire(name, (Duration) arguments[1])) {
                    throw noQuorum;
                }
                var marker = Files.createFile(directory.resolve(name + ".lock"));
                yield fake(ClusterLock.class, (call, _) -> {
                    if (call.equals("close")) {
                        Files.delete(marker);
                        locks.release(name);
                    }
                    return quorate;
                });
            }
            default -> throw new UnsupportedOperationException(method);
        };
    }

    private static TreeEntry entry(long inode, String name) {
        return new TreeEntry(inode, 0, name, TreeEntry.Kind.values()[0], 0, 0, 0, 0);
    }

    static Volume allocate(Volumes node, String storage, String name, String format)
            throws StorageException, InterruptedException {
        return node.allocate(
                storage,
                100,
                Optional.of(name).filter(text -> !text.isEmpty()),
                Optional.of(format).filter(text -> !text.isEmpty()),
                1 << 20);
    }

    static StorageStatus status(Storages node, String storage) throws StorageException, InterruptedException {
        return node.status(storage::equals, false).getFirst();
    }
}
