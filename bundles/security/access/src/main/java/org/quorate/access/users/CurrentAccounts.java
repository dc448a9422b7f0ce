package org.quorate.access.users;

import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.access.UserConfig;
import org.quorate.pve.view.ClusterView;
import org.quorate.tree.ClusterTree;

/** Indexes {@code user.cfg} once per version, for all components of this bundle. Thread safe. */
@Component(service = CurrentAccounts.class)
public final class CurrentAccounts {
    private final ClusterTree tree;
    private final Function<UserConfig, Permissions> indexer;
    private volatile @Nullable Permissions last;

    /** Creates the component. */
    @Activate
    public CurrentAccounts(@Reference ClusterTree tree) {
        this(tree, Permissions::new);
    }

    CurrentAccounts(ClusterTree tree, Function<UserConfig, Permissions> indexer) {
        this.tree = tree;
        this.indexer = indexer;
    }

    /** Returns the accounts, with every change that this node has applied. */
    Permissions get() {
        var config = ClusterView.of(tree).users();
        var known = last;
        return known != null && known.config().equals(config) ? known : index(config);
    }

    private synchronized Permissions index(UserConfig config) {
        var known = last;
        if (known == null || !known.config().equals(config)) {
            known = indexer.apply(config);
            last = known;
        }
        return known;
    }

    /** Returns the index of any configuration, such as the result of a proposed change. */
    Permissions indexOf(UserConfig config) {
        var current = get();
        return current.config() == config ? current : indexer.apply(config);
    }
}
