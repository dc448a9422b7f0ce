package org.quorate.clusterfs.service;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.BundleContext;
import org.osgi.framework.Constants;
import org.osgi.framework.ServiceReference;
import org.osgi.service.component.ComponentContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.containment.PluginCalls;
import org.quorate.containment.PluginFaultException;
import org.quorate.containment.PluginFaults;
import org.quorate.containment.PluginOrigin;
import org.quorate.node.FatalErrors;
import org.quorate.node.lifecycle.NodeLifecycle;
import org.quorate.spi.store.StoreException;
import org.quorate.spi.store.TreeStore;

/**
 * Opens and loads the store for the file system. The first store decides the bundle for this run of the node: another bundle's store lacks
 * its data, so the file system is disabled while that bundle has no usable one. If a plugin's store fails to load, the node also casts no
 * votes. Thread safe.
 */
@Component(service = StoreAccess.class, immediate = true)
public final class StoreAccess {
    private static final System.Logger LOG = System.getLogger(StoreAccess.class.getName());
    private static final String FILE_SYSTEM = ClusterTreeService.class.getName();
    private static final String OWNER_NOTE = "clusterfs.store";
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    /** A registered store that is not open yet. {@code open} may run the store's constructor, and returns null if that fails. */
    record Source(long id, PluginOrigin origin, Supplier<@Nullable TreeStore> open, Runnable release) {
        /** Returns the stores that are still registered, the highest ranking first. */
        static List<Source> of(BundleContext context, List<ServiceReference<TreeStore>> stores) {
            return stores.stream()
                    .sorted(Comparator.reverseOrder())
                    .flatMap(store -> StoreAccess.origin(store).stream()
                            .map(origin -> new Source(
                                    StoreAccess.id(store),
                                    origin,
                                    () -> context.getService(store),
                                    () -> context.ungetService(store))))
                    .toList();
        }
    }

    /** An open store and its content, which is empty if there is damage. */
    record Loaded(TreeStore store, Tree tree, @Nullable StoreException damage, Runnable release) {}

    /** The reason is reported already, in one line; the framework need not add a trace. */
    private static final class UnusableException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        UnusableException(String message) {
            super(message, null, false, false);
        }
    }

    private final VersionMark mark;
    private final FatalErrors errors;
    private final Consumer<Boolean> enable;
    private final Duration timeout;
    private final NodeLifecycle lifecycle;

    // Guarded by this. A store is identified by its service ID.
    private final Map<Long, String> bundles = new HashMap<>();
    private final Set<Long> failed = new HashSet<>();
    private @Nullable String owner;
    private boolean disabled;
    private boolean withholdsVotes;

    /** Created by the component runtime. */
    @Activate
    public StoreAccess(
            ComponentContext context,
            @Reference VersionMark mark,
            @Reference FatalErrors errors,
            @Reference NodeLifecycle lifecycle) {
        this(mark, errors, lifecycle, TIMEOUT, enabled -> {
            if (enabled) {
                context.enableComponent(FILE_SYSTEM);
            } else {
                context.disableComponent(FILE_SYSTEM);
            }
        });
    }

    /** {@code enable} enables or disables the file system's component, and does not block. */
    StoreAccess(
            VersionMark mark, FatalErrors errors, NodeLifecycle lifecycle, Duration timeout, Consumer<Boolean> enable) {
        this.mark = mark;
        this.errors = errors;
        this.lifecycle = lifecycle;
        this.timeout = timeout;
        this.enable = enable;
        lifecycle.takeNote(OWNER_NOTE).ifPresent(this::setOwner);
    }

    private synchronized void setOwner(String bundle) {
        owner = bundle;
        lifecycle.putNote(OWNER_NOTE, bundle);
    }

    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    void addStore(ServiceReference<TreeStore> store) {
        origin(store).ifPresent(origin -> registered(id(store), origin));
    }

    synchronized void removeStore(ServiceReference<TreeStore> store) {
        bundles.remove(id(store));
    }

    synchronized void registered(long id, PluginOrigin origin) {
        bundles.put(id, origin.name());
        enableIfUsable();
    }

    private static long id(ServiceReference<?> store) {
        return (Long) store.getProperty(Constants.SERVICE_ID);
    }

    private static Optional<PluginOrigin> origin(ServiceReference<?> store) {
        return Optional.ofNullable(store.getBundle())
                .map(bundle -> PluginOrigin.ofBundle(
                        String.valueOf(bundle.getSymbolicName()),
                        bundle.getVersion().toString()));
    }

    /** Opens and loads the first usable store. Otherwise reports the failure and throws, so that the file system does not activate. */
    Loaded load(List<Source> sources) {
        var source = select(sources);
        try {
            var loaded = read(source);
            recovered();
            return loaded;
        } catch (StoreException e) {
            var message = Objects.toString(e.getMessage());
            if (source.origin.builtIn()) {
                errors.stopNode(message, 1);
            } else {
                if (!(e.getCause() instanceof PluginFaultException)) {
                    var _ = PluginFaults.report(source.origin, "TreeStore.load failed: " + message, null);
                }
                suspend(source);
            }
            throw new UnusableException(message);
        }
    }

    private Loaded read(Source source) throws StoreException {
        var store = open(source);
        try {
            return new Loaded(store, Rows.load(store), null, source.release);
        } catch (StoreException e) {
            if (!e.isDamage()) {
                // A plugin's deactivation could block behind the failed call. The framework releases it when it stops.
                if (source.origin.builtIn()) {
                    source.release.run();
                }
                throw e;
            }
            return new Loaded(store, Tree.empty(), e, source.release);
        }
    }

    private TreeStore open(Source source) throws StoreException {
        if (source.origin.builtIn()) {
            var store = source.open.get();
            if (store == null) {
                throw new UnusableException("the store of " + source.origin + " could not be opened");
            }
            return store;
        }
        try {
            var store = PluginCalls.call(source.origin, "the creation of its TreeStore", timeout, source.open::get);
            return new GuardedStore(store, source.origin, timeout);
        } catch (PluginFaultException e) {
            throw new StoreException(Objects.toString(e.getMessage()), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new StoreException("opening the store was interrupted", e);
        }
    }

    /** The component runtime repeats a failed activation for each user, until the component has been disabled. */
    private synchronized Source select(List<Source> sources) {
        for (var source : sources) {
            if (isUsable(source.id, source.origin.name())) {
                setOwner(source.origin.name());
                return source;
            }
        }
        disable();
        throw new UnusableException(
                "the file system is waiting for " + (owner == null ? "a store" : "the store of " + owner));
    }

    private synchronized boolean isUsable(long id, String bundle) {
        return !failed.contains(id) && (owner == null || owner.equals(bundle));
    }

    /** A rollback may have registered the previous store while the failed one was loading. */
    private synchronized void disable() {
        disabled = true;
        enable.accept(false);
        enableIfUsable();
    }

    private synchronized void enableIfUsable() {
        if (disabled && bundles.entrySet().stream().anyMatch(store -> isUsable(store.getKey(), store.getValue()))) {
            disabled = false;
            enable.accept(true);
        }
    }

    private synchronized void suspend(Source source) {
        failed.add(source.id);
        withholdsVotes = true;
        var reason = "the store of plugin " + source.origin
                + " could not be loaded; deploy a corrected version, or restart the node";
        LOG.log(Level.ERROR, "clusterfs: this node has no cluster file system and does not vote: {0}", reason);
        mark.withholdVotes(reason);
        disable();
    }

    private synchronized void recovered() {
        if (withholdsVotes) {
            withholdsVotes = false;
            mark.withholdVotes(VersionMark.NOT_SYNCHRONISED);
        }
    }
}
