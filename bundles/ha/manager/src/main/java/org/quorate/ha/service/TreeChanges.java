package org.quorate.ha.service;

import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.quorate.tree.Prompt;
import org.quorate.tree.TreeListener;

/**
 * Tells that the tree has changed. A component of its own without references, so that the tree, which looks for listeners, and
 * who looks for the tree do not wait for each other.
 */
@Component(
        service = {TreeListener.class, TreeChanges.class},
        property = Prompt.PROPERTY + ":Boolean=true")
public final class TreeChanges implements TreeListener {
    private static final Runnable NOBODY = () -> {};

    private volatile Runnable listener = NOBODY;

    /** Made by the component runtime. */
    @Activate
    public TreeChanges() {}

    /** Runs this after each change. It must return at once. */
    void tell(Runnable next) {
        listener = next;
    }

    void tellNobody() {
        listener = NOBODY;
    }

    @Override
    public void changed(long inode) {
        listener.run();
    }

    @Override
    public void nameChanged(long parentInode, String name) {
        listener.run();
    }

    @Override
    public void allChanged() {
        listener.run();
    }
}
