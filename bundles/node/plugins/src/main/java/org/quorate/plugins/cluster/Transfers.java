package org.quorate.plugins.cluster;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.quorate.plugins.rollout.Artifact;

/**
 * Fetches missing JARs from other nodes, and serves their requests. A node requests one chunk of a JAR at a time, which bounds the load
 * on the ring and the heap. Every node receives every chunk, so nodes that need the same JAR share one transfer. Not thread safe.
 */
final class Transfers {
    static final int CHUNK_BYTES = 128 * 1024;
    static final long RETRY_MILLIS = 2_000;

    /** Requests that arrive this soon after a chunk was sent have crossed it. */
    private static final long CROSSING_MILLIS = 1_000;

    private static final long FAILURE_DELAY_MILLIS = 30_000;
    private static final Logger LOG = System.getLogger(Transfers.class.getName());

    /** Sends to all nodes. A message may be lost. */
    interface Sender {
        void request(ChunkId chunk, int source);

        void chunk(ChunkId chunk, byte[] data);
    }

    record ChunkId(String sha256, int index) {}

    private static final class Download {
        final Artifact jar;
        final BitSet received = new BitSet();

        @Nullable
        Path file;

        List<Integer> holders = List.of();
        int attempts;
        int requested = -1;
        long retryAt;

        Download(Artifact jar, long now) {
            this.jar = jar;
            this.retryAt = now;
        }

        int chunks() {
            return (int) Math.ceilDiv(jar.bytes(), CHUNK_BYTES);
        }
    }

    private final JarStore store;
    private final Sender sender;
    private final Map<String, Download> downloads = new HashMap<>();
    private final Map<ChunkId, Long> sent = new HashMap<>();
    private final Map<String, Long> verified = new HashMap<>();
    private final Map<String, Integer> percent = new ConcurrentHashMap<>();
    private final Map<String, String> problems = new ConcurrentHashMap<>();

    Transfers(JarStore store, Sender sender) {
        this.store = store;
        this.sender = sender;
    }

    /** Returns how much of a JAR has arrived. Thread safe. */
    int percent(String sha256) {
        return store.has(sha256) ? 100 : percent.getOrDefault(sha256, 0);
    }

    /** Returns why the last attempt to fetch a JAR failed. Thread safe. */
    Optional<String> problem(String sha256) {
        return Optional.ofNullable(problems.get(sha256));
    }

    boolean isFetching() {
        return !downloads.isEmpty();
    }

    /** Starts and cancels downloads, and repeats unanswered requests to the next node that has the JAR. */
    void fetch(long now, Set<Artifact> needed, Function<String, List<Integer>> holders) {
        for (var download : List.copyOf(downloads.values())) {
            if (!needed.contains(download.jar) || store.has(download.jar.sha256())) {
                discard(download);
                downloads.remove(download.jar.sha256());
                problems.remove(download.jar.sha256());
            }
        }
        for (var jar : needed) {
            if (!store.has(jar.sha256())) {
                var download = downloads.computeIfAbsent(jar.sha256(), _ -> new Download(jar, now));
                download.holders = holders.apply(jar.sha256());
                if (now - download.retryAt >= 0) {
                    download.attempts++;
                    request(now, download);
                }
            }
        }
    }

    /** Answers a request that names this node as the source. */
    void serve(long now, ChunkId chunk) {
        sent.values().removeIf(time -> now - time >= CROSSING_MILLIS);
        if (!store.has(chunk.sha256()) || sent.putIfAbsent(chunk, now) != null) {
            return;
        }
        // Hashing a large JAR can outlast the retry interval, so repeated requests must not each hash it again.
        verified.values().removeIf(time -> now - time >= FAILURE_DELAY_MILLIS);
        boolean verify = chunk.index() == 0 && verified.putIfAbsent(chunk.sha256(), now) == null;
        try (var in = Files.newInputStream(verify ? store.verified(chunk.sha256()) : store.path(chunk.sha256()))) {
            in.skipNBytes((long) chunk.index() * CHUNK_BYTES);
            sender.chunk(chunk, in.readNBytes(CHUNK_BYTES));
        } catch (IOException e) {
            LOG.log(Level.WARNING, "cannot send plugin JAR {0}: {1}", chunk.sha256(), e);
        }
    }

    /** Stores a chunk if this node needs it. Returns whether that completed a JAR. */
    boolean received(long now, ChunkId chunk, byte[] data) {
        var download = downloads.get(chunk.sha256());
        long offset = (long) chunk.index() * CHUNK_BYTES;
        if (download == null
                || chunk.index() < 0
                || chunk.index() >= download.chunks()
                || download.received.get(chunk.index())
                || data.length != Math.min(CHUNK_BYTES, download.jar.bytes() - offset)) {
            return false;
        }
        try {
            if (download.file == null) {
                download.file = store.createPartial();
            }
            try (var file = new RandomAccessFile(download.file.toFile(), "rw")) {
                file.seek(offset);
                file.write(data);
            }
            download.received.set(chunk.index());
            percent.put(chunk.sha256(), 100 * download.received.cardinality() / download.chunks());
            if (download.received.cardinality() == download.chunks()) {
                store.add(download.file, chunk.sha256());
                downloads.remove(chunk.sha256());
                percent.remove(chunk.sha256());
                problems.remove(chunk.sha256());
                return true;
            }
            if (chunk.index() == download.requested) {
                request(now, download);
            }
        } catch (IOException e) {
            if (problems.put(chunk.sha256(), "cannot store the JAR: " + e.getMessage()) == null) {
                LOG.log(Level.WARNING, "cannot store plugin JAR {0}: {1}; retrying", chunk.sha256(), e);
            }
            discard(download);
            download.retryAt = now + FAILURE_DELAY_MILLIS;
        }
        return false;
    }

    private void request(long now, Download download) {
        if (!download.holders.isEmpty()) {
            download.requested = download.received.nextClearBit(0);
            download.retryAt = now + RETRY_MILLIS;
            sender.request(
                    new ChunkId(download.jar.sha256(), download.requested),
                    download.holders.get(Math.floorMod(download.attempts, download.holders.size())));
        }
    }

    private void discard(Download download) {
        download.received.clear();
        download.requested = -1;
        percent.remove(download.jar.sha256());
        try {
            if (download.file != null) {
                Files.deleteIfExists(download.file);
            }
        } catch (IOException e) {
            LOG.log(Level.WARNING, "cannot delete {0}: {1}", download.file, e);
        }
        download.file = null;
    }
}
