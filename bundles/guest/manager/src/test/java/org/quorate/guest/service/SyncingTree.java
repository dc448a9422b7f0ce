package org.quorate.guest.service;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.quorate.plugin.kit.MemoryTree;
import org.quorate.tree.AbsentNode;
import org.quorate.tree.TreeStatus;

/** A cluster file system that other nodes change during a sync or a merge. */
final class SyncingTree extends MemoryTree {
    volatile Supplier<String> phase = () -> "synced";

    /** Stands for the changes of other nodes that a sync makes visible. */
    volatile Runnable onSync = () -> {};

    volatile List<AbsentNode> absent = List.of();
    volatile List<String> pendingReplays = List.of();

    @Override
    public boolean isReplayPending(String path) {
        return pendingReplays.contains(path);
    }

    @Override
    public List<AbsentNode> absentNodes() {
        return absent;
    }

    @Override
    public CompletableFuture<Long> sync() {
        return super.sync().thenApply(version -> {
            onSync.run();
            return version;
        });
    }

    @Override
    public TreeStatus status() {
        return new TreeStatus(0, 0, 0, 0, 0, super.status().quorate(), phase.get(), List.of(), "");
    }

    void move(String from, String to) {
        Optional.ofNullable(texts().remove(from)).ifPresent(content -> texts().put(to, content));
    }
}
