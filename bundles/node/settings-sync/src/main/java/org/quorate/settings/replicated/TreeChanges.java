package org.quorate.settings.replicated;

import java.util.Set;
import org.osgi.service.cm.ConfigurationEvent;
import org.osgi.service.cm.ConfigurationListener;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.quorate.tree.Prompt;
import org.quorate.tree.TreeListener;

/**
 * Tells of changes of a few entries, and of this node's own configurations. A component of its own without references, so that the tree, which looks for
 * listeners, and who looks for the tree do not wait for each other.
 */
@Component(
        service = {TreeListener.class, ConfigurationListener.class, TreeChanges.class},
        property = Prompt.PROPERTY + ":Boolean=true")
public final class TreeChanges implements TreeListener, ConfigurationListener {
    private static final Runnable NOBODY = () -> {};

    private volatile Runnable listener = NOBODY;
    private volatile Set<Long> inodes = Set.of();

    /** Made by the component runtime. */
    @Activate
    public TreeChanges() {}

    /** Runs this whenever one of them may have changed. It must return at once. */
    void tell(Runnable next) {
        listener = next;
    }

    void tellNobody() {
        listener = NOBODY;
    }

    /** Files for their content, and directories for the names in them. Whether others were watched before. */
    boolean watch(Set<Long> present) {
        boolean others = !inodes.equals(present);
        inodes = present;
        return others;
    }

    @Override
    public void changed(long inode) {
        if (inodes.contains(inode)) {
            listener.run();
        }
    }

    @Override
    public void nameChanged(long parentInode, String name) {
        changed(parentInode);
    }

    @Override
    public void allChanged() {
        listener.run();
    }

    @Override
    public void configurationEvent(ConfigurationEvent event) {
        listener.run();
    }
}
