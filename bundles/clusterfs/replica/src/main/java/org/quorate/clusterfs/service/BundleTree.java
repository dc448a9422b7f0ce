package org.quorate.clusterfs.service;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.Bundle;
import org.osgi.service.component.ComponentContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ServiceScope;
import org.quorate.containment.PluginOrigin;
import org.quorate.tree.AbsentNode;
import org.quorate.tree.ClusterLock;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeEntry;
import org.quorate.tree.TreeException;
import org.quorate.tree.TreeLock;
import org.quorate.tree.TreeProblem;
import org.quorate.tree.TreeSnapshot;
import org.quorate.tree.TreeStatus;
import org.quorate.tree.TreeWatch;

/** The file system as one bundle sees it. Tracks the bundle's locks and watches, and keeps a plugin's dependent actions off the replica's threads. */
@Component(scope = ServiceScope.BUNDLE)
public final class BundleTree implements ClusterTree {
    private final ClusterTreeService tree;
    private final Holdings holdings;

    /** Null for a built-in bundle. */
    private final @Nullable PluginResults results;

    /** Created by the component runtime for each bundle. */
    @Activate
    public BundleTree(ComponentContext context, @Reference TreeUsers users) {
        this(users.tree(), users.holdings(context.getUsingBundle()), origin(context.getUsingBundle()));
    }

    BundleTree(ClusterTreeService tree, Holdings holdings, PluginOrigin user) {
        this.tree = tree;
        this.holdings = holdings;
        this.results = user.builtIn() ? null : new PluginResults(user);
    }

    private static PluginOrigin origin(Bundle bundle) {
        return PluginOrigin.ofBundle(
                String.valueOf(bundle.getSymbolicName()), bundle.getVersion().toString());
    }

    @Override
    public ClusterLock lock(String name, Duration timeout) throws TreeException, InterruptedException {
        return holdings.keep(tree.lock(name, timeout));
    }

    @Override
    public TreeWatch watch(String path, Runnable onChange) {
        return holdings.keep(tree.watch(path, onChange));
    }

    // ---- changes

    private CompletableFuture<Long> change(Supplier<CompletableFuture<Long>> change) {
        return results == null ? change.get() : results.of(change);
    }

    @Override
    public CompletableFuture<Long> create(String path) {
        return change(() -> tree.create(path));
    }

    @Override
    public CompletableFuture<Long> mkdir(String path) {
        return change(() -> tree.mkdir(path));
    }

    @Override
    public CompletableFuture<Long> write(String path, long offset, byte[] data) {
        return change(() -> tree.write(path, offset, data));
    }

    @Override
    public CompletableFuture<Long> truncate(String path, long length) {
        return change(() -> tree.truncate(path, length));
    }

    @Override
    public CompletableFuture<Long> put(String path, byte[] content) {
        return change(() -> tree.put(path, content));
    }

    @Override
    public CompletableFuture<Long> rename(String from, String to) {
        return change(() -> tree.rename(from, to));
    }

    @Override
    public CompletableFuture<Long> delete(String path) {
        return change(() -> tree.delete(path));
    }

    @Override
    public CompletableFuture<Long> touch(String path, int mtimeSeconds) {
        return change(() -> tree.touch(path, mtimeSeconds));
    }

    @Override
    public CompletableFuture<Long> sync() {
        return change(tree::sync);
    }

    @Override
    public CompletableFuture<Long> fsync(String path) {
        return change(() -> tree.fsync(path));
    }

    // ---- reads

    @Override
    public TreeSnapshot snapshot() {
        return tree.snapshot();
    }

    @Override
    public int maxFileBytes() {
        return tree.maxFileBytes();
    }

    @Override
    public TreeEntry entry(String path) throws TreeException {
        return tree.entry(path);
    }

    @Override
    public Optional<TreeEntry> entry(long inode) {
        return tree.entry(inode);
    }

    @Override
    public Optional<TreeEntry> child(long parentInode, String name) {
        return tree.child(parentInode, name);
    }

    @Override
    public Optional<String> path(long inode) {
        return tree.path(inode);
    }

    @Override
    public OptionalInt writer(long inode) {
        return tree.writer(inode);
    }

    @Override
    public List<TreeEntry> list(long inode) throws TreeException {
        return tree.list(inode);
    }

    @Override
    public byte[] content(long inode) throws TreeException {
        return tree.content(inode);
    }

    @Override
    public byte[] content(String path) throws TreeException {
        return tree.content(path);
    }

    @Override
    public long contentStamp(long inode) throws TreeException {
        return tree.contentStamp(inode);
    }

    @Override
    public List<TreeLock> locks() {
        return tree.locks();
    }

    @Override
    public TreeStatus status() {
        return tree.status();
    }

    @Override
    public List<TreeProblem> problems() {
        return tree.problems();
    }

    @Override
    public List<AbsentNode> absentNodes() {
        return tree.absentNodes();
    }

    @Override
    public boolean isReplayPending(String path) {
        return tree.isReplayPending(path);
    }

    @Override
    public String acknowledgementRule() {
        return tree.acknowledgementRule();
    }
}
