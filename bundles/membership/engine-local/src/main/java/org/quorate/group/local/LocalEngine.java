package org.quorate.group.local;

import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.osgi.framework.BundleContext;
import org.osgi.framework.BundleEvent;
import org.osgi.framework.SynchronousBundleListener;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.quorate.group.GroupListener;
import org.quorate.group.GroupMember;
import org.quorate.group.ProcessGroup;
import org.quorate.group.ProcessGroups;
import org.quorate.group.guard.OpenGroups;
import org.quorate.node.NodeHome;
import org.quorate.ring.ClusterRing;
import org.quorate.ring.RingId;
import org.quorate.ring.RingPhase;
import org.quorate.ring.RingStatus;

/** Process groups and ring of a node whose engine is {@code local}. */
@Component(
        immediate = true,
        service = {ProcessGroups.class, ClusterRing.class, LocalEngine.class},
        reference = @Reference(name = "home", service = NodeHome.class, target = LocalEngine.CHOSEN))
public final class LocalEngine implements ProcessGroups, ClusterRing, SynchronousBundleListener {
    static final String CHOSEN = "(" + NodeHome.ENGINE + "=" + NodeHome.LOCAL + ")";

    /** pmxcfs's writer of changes that no cluster has seen. */
    static final int NODE_ID = 0;

    private final GroupMember self =
            new GroupMember(NODE_ID, (int) ProcessHandle.current().pid());
    private final OpenGroups<LocalGroup> groups = new OpenGroups<>();

    /** Made by the component runtime. */
    @Activate
    public LocalEngine() {}

    @Activate
    void activate(BundleContext context) {
        context.addBundleListener(this);
    }

    @Deactivate
    void deactivate(BundleContext context) {
        context.removeBundleListener(this);
        close();
    }

    /** Closes the groups that a stopped bundle has left open. */
    @Override
    public void bundleChanged(BundleEvent event) {
        if (event.getType() == BundleEvent.STOPPED) {
            var bundle = event.getBundle();
            groups.release(
                    String.valueOf(bundle.getSymbolicName()),
                    bundle.getVersion().toString());
        }
    }

    void close() {
        groups.all().forEach(group -> group.expel("the engine is stopping"));
    }

    @Override
    public ProcessGroup join(String name, GroupListener listener) {
        var group = groups.add(name, listener, whenOut -> new LocalGroup(name, self, listener, whenOut));
        group.start();
        return group;
    }

    /** A ring of one, that nothing carries. */
    @Override
    public RingStatus status() {
        return new RingStatus(
                NODE_ID,
                new RingId(NODE_ID, 1),
                List.of(NODE_ID),
                RingPhase.OPERATIONAL,
                Optional.empty(),
                List.of(),
                new TreeMap<>());
    }
}
