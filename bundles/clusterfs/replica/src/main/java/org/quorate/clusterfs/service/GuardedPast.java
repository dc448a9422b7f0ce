package org.quorate.clusterfs.service;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.quorate.containment.PluginCalls;
import org.quorate.containment.PluginFaultException;
import org.quorate.containment.PluginOrigin;
import org.quorate.spi.history.PastEntry;
import org.quorate.spi.history.PastTrees;

/** Calls a plugin's {@link PastTrees} with a deadline. After a fault, the requested entry is missing. */
final class GuardedPast implements PastTrees {
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    private final PastTrees plugin;

    private GuardedPast(PastTrees plugin) {
        this.plugin = plugin;
    }

    /** Returns a built-in service as it is. */
    static PastTrees of(PastTrees service) {
        return PluginOrigin.of(service).builtIn() ? service : new GuardedPast(service);
    }

    @Override
    public Optional<PastEntry> entry(long inode) {
        return call("entry", () -> plugin.entry(inode), found -> found.map(GuardedPast::valid), Optional.empty());
    }

    @Override
    public Optional<PastEntry> child(long parent, String name) {
        return call(
                "child", () -> plugin.child(parent, name), found -> found.map(GuardedPast::valid), Optional.empty());
    }

    @Override
    public List<PastEntry> list(long inode) {
        return call(
                "list",
                () -> plugin.list(inode),
                found -> List.copyOf(found).stream().map(GuardedPast::valid).toList(),
                List.of());
    }

    @Override
    public Optional<byte[]> content(long inode) {
        return call("content", () -> plugin.content(inode), found -> found, Optional.empty());
    }

    /** An inode outside the range would be taken for that of another file. */
    private static PastEntry valid(PastEntry entry) {
        if (entry.tree() == null || entry.path() == null || entry.inode() < 1 || entry.inode() > MAX_INODE) {
            throw new IllegalArgumentException(
                    "an entry needs a tree, a path and an inode from 1 to MAX_INODE: " + entry);
        }
        return entry;
    }

    private <T> T call(String method, PluginCalls.Call<T> call, UnaryOperator<T> check, T missing) {
        try {
            return PluginCalls.call(plugin, "PastTrees." + method, TIMEOUT, () -> {
                var result = call.call();
                return result == null ? null : check.apply(result);
            });
        } catch (PluginFaultException _) {
            // The fault is recorded.
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        return missing;
    }
}
