package org.quorate.clusterfs.nio;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.quorate.tree.Prompt;
import org.quorate.tree.TreeListener;

/**
 * Passes the events of the tree on to who watches directories. A component of its own without references, so that the
 * tree, which looks for listeners, and the file system, which looks for the tree, do not wait for each other.
 */
@Component(
        service = {TreeListener.class, TreeEvents.class},
        property = Prompt.PROPERTY + ":Boolean=true")
@SuppressWarnings("deprecation") // scheduling hints are deprecated for plugins only
public final class TreeEvents implements TreeListener {
    private final List<TreeListener> watches = new CopyOnWriteArrayList<>();

    /** Made by the component runtime. */
    @Activate
    public TreeEvents() {}

    void tell(TreeListener listener) {
        watches.add(listener);
    }

    void tellNoMore(TreeListener listener) {
        watches.remove(listener);
    }

    @Override
    public void changed(long inode) {
        each(listener -> listener.changed(inode));
    }

    @Override
    public void nameChanged(long parentInode, String name) {
        each(listener -> listener.nameChanged(parentInode, name));
    }

    @Override
    public void allChanged() {
        each(TreeListener::allChanged);
    }

    private void each(Consumer<TreeListener> event) {
        watches.forEach(event);
    }
}
