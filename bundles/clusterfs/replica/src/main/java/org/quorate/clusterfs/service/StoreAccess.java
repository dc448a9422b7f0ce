package org.quorate.clusterfs.service;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.BundleContext;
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
import org.quorate.spi.store.StoreException;
import org.quorate.spi.store.TreeStore;

/**
 * Opens and loads the store for the file system. If a plugin's store fails to, the node continues without a file system and without votes
 * until that bundle registers a store again. No other store is used meanwhile, because it lacks the plugin's data. Thread safe.
 */
@Component(service = StoreAccess.class, immediate = true)
public final class StoreAccess {
    private static final System.Logger LOG = System.getLogger(StoreAccess.class.getName());
    private static final String FILE_SYSTEM = ClusterTreeService.class.getName();
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    /** A store that is not open yet. {@code open} may run the store's constructor, and returns null if that fails. */
    record Source(PluginOrigin origin, Supplier<@Nullable TreeStore> open, Runnable release) {
        static Source of(BundleContext context, ServiceReference<TreeStore> store) {
            return new Source(
                    StoreAccess.origin(store), () -> context.getService(store), () -> context.ungetService(store));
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

    /** The plugin whose store has failed, until a store has been loaded. */
    private @Nullable PluginOrigin failed;

    private boolean mayRetry;

    /** Created by the component runtime. */
    @Activate
    public StoreAccess(ComponentContext context, @Reference VersionMark mark, @Reference FatalErrors errors) {
        this(mark, errors, TIMEOUT, enabled -> {
            if (enabled) {
                context.enableComponent(FILE_SYSTEM);
            } else {
                context.disableComponent(FILE_SYSTEM);
            }
        });
    }

    /** {@code enable} enables or disables the file system's component, and does not block. */
    StoreAccess(VersionMark mark, FatalErrors errors, Duration timeout, Consumer<Boolean> enable) {
        this.mark = mark;
        this.errors = errors;
        this.timeout = timeout;
        this.enable = enable;
    }

    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    void addStore(ServiceReference<TreeStore> store) {
        registered(origin(store));
    }

    void removeStore(ServiceReference<TreeStore> store) {
        // Only a new store can end a failure.
    }

    synchronized void registered(PluginOrigin origin) {
        if (failed != null && failed.name().equals(origin.name())) {
            mayRetry = true;
            enable.accept(true);
        }
    }

    private static PluginOrigin origin(ServiceReference<?> store) {
        var bundle = store.getBundle();
        if (bundle == null) {
            throw new UnusableException("the store has been unregistered");
        }
        return PluginOrigin.ofBundle(
                String.valueOf(bundle.getSymbolicName()), bundle.getVersion().toString());
    }

    /** Opens and loads a store. Otherwise reports the failure and throws, so that the file system does not activate. */
    Loaded load(Source source) {
        refuseAfterFailure(source.origin);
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
                suspend(source.origin);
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
    private synchronized void refuseAfterFailure(PluginOrigin origin) {
        if (failed != null && !(mayRetry && failed.name().equals(origin.name()))) {
            enable.accept(false);
            throw new UnusableException("the file system is waiting for the store of plugin " + failed.name());
        }
    }

    private synchronized void suspend(PluginOrigin origin) {
        failed = origin;
        mayRetry = false;
        enable.accept(false);
        var reason = "the store of plugin " + origin
                + " could not be loaded; deploy a corrected version, or restart the node";
        LOG.log(Level.ERROR, "clusterfs: this node has no cluster file system and does not vote: {0}", reason);
        mark.withholdVotes(reason);
    }

    private synchronized void recovered() {
        if (failed != null) {
            failed = null;
            mark.withholdVotes(VersionMark.NOT_SYNCHRONISED);
        }
    }
}
