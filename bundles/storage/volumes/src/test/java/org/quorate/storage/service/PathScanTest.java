package org.quorate.storage.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.quorate.storage.StorageException;
import org.quorate.storage.service.StorageCalls.Limits;

class PathScanTest {
    private final StorageCalls calls = new StorageCalls();
    private final CompletableFuture<Boolean> mountReturns = new CompletableFuture<>();
    private final List<String> tested = new CopyOnWriteArrayList<>();

    @AfterEach
    void endBlockedCalls() {
        mountReturns.complete(false);
    }

    private Optional<String> find(String... paths) throws Exception {
        return calls.first(
                List.of(paths),
                path -> new Limits(path, false, path.equals("dead") ? Duration.ofSeconds(1) : Duration.ofMinutes(1)),
                path -> {
                    tested.add(path);
                    if (path.equals("broken")) {
                        throw new StorageException("cannot read it");
                    }
                    return path.equals("dead") ? mountReturns.join() : path.equals("link");
                });
    }

    @Test
    void aDeadMountHidesNoOtherPathAndBlocksOneThread() throws Exception {
        assertThat(find("a", "dead", "broken", "dead", "link", "b")).contains("link");
        assertThat(find("a", "dead")).isEmpty();
        assertThat(find()).isEmpty();
        assertThat(tested).containsExactly("a", "dead", "broken", "link", "a");
    }
}
