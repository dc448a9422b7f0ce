package org.quorate.storage.service;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.quorate.plugin.kit.MemoryTree;
import org.quorate.storage.StorageException;
import org.quorate.storage.StorageStatus;
import org.quorate.storage.Storages;
import org.quorate.storage.Volume;
import org.quorate.storage.Volumes;
import org.quorate.storage.driver.LocalPaths;
import org.quorate.storage.driver.Mounts;
import org.quorate.storage.driver.StorageTools;
import org.quorate.support.MountTable;
import org.quorate.tree.AbsentNode;

/** A cluster file system in memory, and nodes whose programs and mount table are files of the test. */
final class Site {
    volatile List<AbsentNode> absent = List.of();

    final MemoryTree tree = new MemoryTree() {
        @Override
        public List<AbsentNode> absentNodes() {
            return absent;
        }
    };
    final Map<String, String> files = tree.texts();
    final Path directory;

    /** How long the nodes wait for another user of a volume. */
    Duration maxWait = Duration.ofSeconds(1);

    Site(Path directory, String config) throws IOException {
        this.directory = directory;
        configure(config);
        Files.createDirectories(directory.resolve("bin"));
        Files.writeString(directory.resolve("mounts"), "");
        Files.writeString(directory.resolve("calls"), "");
        tree.watch("priv/lock", this::showLocks);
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
                directory.resolve(name + "-run"),
                new StorageTools(path),
                new Mounts(new MountTable(directory.resolve("mounts")), directory.resolve("fstab")),
                maxWait);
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

    /** Keeps a file {@code NAME.lock} for each held lock, which a script can test. */
    private void showLocks() {
        try (var markers = Files.newDirectoryStream(directory, "*.lock")) {
            for (var marker : markers) {
                Files.delete(marker);
            }
            for (var lock : tree.locks()) {
                Files.createFile(directory.resolve(lock.name() + ".lock"));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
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

    static String run(String... command) throws IOException, InterruptedException {
        var process = new ProcessBuilder(command).redirectErrorStream(true).start();
        var output = new String(process.getInputStream().readAllBytes(), UTF_8).strip();
        assertThat(process.waitFor()).as(output).isZero();
        return output;
    }
}
