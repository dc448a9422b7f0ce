package org.quorate.storage.service;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.quorate.pve.formats.StorageDefinition;
import org.quorate.spi.storage.StorageSettings;
import org.quorate.storage.StorageException;
import org.quorate.storage.StorageStatus;
import org.quorate.storage.StorageUsage;
import org.quorate.threads.Supervised;

/** Measures storages in parallel. Callers share the running measurement of a storage, so polling does not add threads. Thread safe. */
final class StatusProbes {
    private record Request(StorageSettings storage, boolean connect) {}

    private final Drivers drivers;
    private final Map<Request, CompletableFuture<Optional<StorageUsage>>> running = new ConcurrentHashMap<>();

    StatusProbes(Drivers drivers) {
        this.drivers = drivers;
    }

    /** Returns the status of each storage on a node. The timeout applies to all of them together. */
    List<StorageStatus> measure(
            List<StorageDefinition> storages, Definitions definitions, boolean connect, Duration timeout)
            throws StorageException, InterruptedException {
        var node = definitions.node();
        var probes = new ArrayList<CompletableFuture<Optional<StorageUsage>>>();
        for (var storage : storages) {
            probes.add(
                    storage.isOn(node) && drivers.of(storage.type()).isPresent()
                            ? start(new Request(definitions.settings(storage), connect))
                            : CompletableFuture.completedFuture(Optional.empty()));
        }
        long deadline = System.nanoTime() + timeout.toNanos();
        var statuses = new ArrayList<StorageStatus>();
        for (int i = 0; i < storages.size(); i++) {
            Optional<StorageUsage> usage = Optional.empty();
            Optional<String> problem = Optional.empty();
            try {
                usage = probes.get(i).get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
            } catch (TimeoutException _) {
                problem = Optional.of(StorageCalls.NO_RESPONSE);
            } catch (ExecutionException e) {
                problem = Optional.of(String.valueOf(StorageCalls.failure(e).getMessage()));
            }
            var storage = storages.get(i);
            statuses.add(new StorageStatus(
                    storage.id(), storage.type(), storage.isOn(node), usage.filter(size -> size.total() > 0), problem));
        }
        return List.copyOf(statuses);
    }

    private CompletableFuture<Optional<StorageUsage>> start(Request request) {
        var result = new CompletableFuture<Optional<StorageUsage>>();
        var earlier = running.putIfAbsent(request, result);
        if (earlier != null) {
            return earlier;
        }
        Thread.ofVirtual().name("quorate-storage-probe").start(Supervised.logged(() -> {
            try {
                var usage = drivers.usage(request.storage(), request.connect());
                running.remove(request, result);
                result.complete(usage);
            } catch (StorageException | InterruptedException | RuntimeException e) {
                running.remove(request, result);
                result.completeExceptionally(e);
            }
        }));
        return result;
    }
}
