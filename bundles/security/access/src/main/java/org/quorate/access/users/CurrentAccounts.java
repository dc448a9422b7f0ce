package org.quorate.access.users;

import java.util.Arrays;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.access.UserConfig;
import org.quorate.access.files.TreeFiles;
import org.quorate.tree.ClusterTree;

/** Parses and indexes {@code user.cfg} once per version, for all components of this bundle. Thread safe. */
@Component(service = CurrentAccounts.class)
public final class CurrentAccounts {
    private static final class Version {
        private final byte[] content;
        private final Permissions accounts;

        Version(byte[] content, Permissions accounts) {
            this.content = content;
            this.accounts = accounts;
        }
    }

    private final TreeFiles files;
    private final Function<UserConfig, Permissions> indexer;
    private volatile @Nullable Version last;

    /** Creates the component. */
    @Activate
    public CurrentAccounts(@Reference ClusterTree tree) {
        this(tree, Permissions::new);
    }

    CurrentAccounts(ClusterTree tree, Function<UserConfig, Permissions> indexer) {
        this.files = new TreeFiles(tree);
        this.indexer = indexer;
    }

    /** Returns the accounts, with every change that this node has applied. */
    Permissions get() {
        var content = files.content(AccountFiles.USERS).orElse(new byte[0]);
        var version = last;
        if (version == null || !Arrays.equals(version.content, content)) {
            version = new Version(content, indexer.apply(UserConfig.parse(content)));
            last = version;
        }
        return version.accounts;
    }

    /** Returns the index of any configuration, such as the result of a proposed change. */
    Permissions indexOf(UserConfig config) {
        var current = get();
        return current.config() == config ? current : indexer.apply(config);
    }
}
