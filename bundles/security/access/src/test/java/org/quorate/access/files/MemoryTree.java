package org.quorate.access.files;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.quorate.tree.ClusterLock;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeEntry;
import org.quorate.tree.TreeError;
import org.quorate.tree.TreeException;
import org.quorate.tree.TreeWatch;

/** A tree with as much as files and locks need. */
public final class MemoryTree {
    private final Map<String, byte[]> files = new ConcurrentSkipListMap<>();
    private final Map<String, Integer> times = new ConcurrentSkipListMap<>();

    private final Map<String, Semaphore> locks = new ConcurrentSkipListMap<>();

    /** The time of what is written next. */
    public final AtomicInteger seconds = new AtomicInteger();

    /** What the others see. */
    public final ClusterTree tree = (ClusterTree) Proxy.newProxyInstance(
            ClusterTree.class.getClassLoader(),
            new Class<?>[] {ClusterTree.class},
            (self, method, words) -> switch (method.getName()) {
                case "has", "makeFolders" -> InvocationHandler.invokeDefault(self, method, words);
                case "lock" -> lock((String) words[0]);
                case "watch" -> (TreeWatch) () -> {};
                default -> answer(method.getName(), words);
            });

    /** Content by path; folders are empty. */
    public Map<String, byte[]> files() {
        return files;
    }

    /** Who has it holds up the others, as in the cluster. */
    private ClusterLock lock(String name) {
        var lock = locks.computeIfAbsent(name, _ -> new Semaphore(1));
        lock.acquireUninterruptibly();
        return new ClusterLock() {
            @Override
            public void refresh() {}

            @Override
            public void close() {
                lock.release();
            }
        };
    }

    private Object answer(String method, Object[] words) throws TreeException {
        var path = (String) words[0];
        return switch (method) {
            case "content" -> content(path);
            case "entry" -> {
                int size = content(path).length;
                yield new TreeEntry(1, 0, path, TreeEntry.Kind.FILE, size, 1, times.getOrDefault(path, 0), 0600);
            }
            case "put" -> {
                files.put(path, (byte[]) words[1]);
                times.put(path, seconds.get());
                yield CompletableFuture.completedFuture(1L);
            }
            case "mkdir" ->
                files.putIfAbsent(path, new byte[0]) == null
                        ? CompletableFuture.completedFuture(1L)
                        : CompletableFuture.failedFuture(new TreeException(TreeError.EEXIST, path));
            case "delete" -> CompletableFuture.completedFuture(files.remove(path) == null ? 0L : 1L);
            default -> throw new UnsupportedOperationException(method);
        };
    }

    private byte[] content(String path) throws TreeException {
        return Optional.ofNullable(files.get(path)).orElseThrow(() -> new TreeException(TreeError.ENOENT, path));
    }
}
