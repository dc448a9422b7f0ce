package org.quorate.guest.qemu.layout;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.quorate.events.EventLog;
import org.quorate.guest.qemu.Machines;
import org.quorate.guest.qemu.config.Layout;
import org.quorate.node.NodeIdentity;
import org.quorate.node.demand.OnDemand;
import org.quorate.node.demand.Subsystem;
import org.quorate.pve.formats.GuestType;
import org.quorate.pve.view.ClusterView;
import org.quorate.threads.Supervised;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeException;

/**
 * Records the VMs that release 0.2.0 has run while the evidence is available: a node can fail, and its event log is bounded. An upgraded
 * node marks itself in {@code qemu-layout/surveyed}, after which its VMs cause no further queries.
 */
@Component(service = LayoutSurvey.class)
@OnDemand(Subsystem.GUESTS)
public final class LayoutSurvey {
    private static final Logger LOG = System.getLogger(LayoutSurvey.class.getName());
    private static final String SURVEYED = Layouts.DIRECTORY + "/surveyed";
    private static final int RETRY_SECONDS = 2;
    private static final int INTERVAL_SECONDS = 60;

    private record Vm(long id, String node, Map<String, String> settings) {}

    private final ClusterTree tree;
    private final EventLog events;
    private final Layouts layouts;
    private final Machines machines;
    private final String self;
    private final ScheduledExecutorService timer =
            Supervised.executor(Thread.ofVirtual().name("quorate-vm-layouts").factory());

    /** Creates the component. */
    @Activate
    public LayoutSurvey(
            @Reference ClusterTree tree,
            @Reference EventLog events,
            @Reference Machines machines,
            @Reference NodeIdentity identity) {
        this.tree = tree;
        this.events = events;
        this.machines = machines;
        layouts = new Layouts(tree, events);
        self = identity.name();
        timer.execute(this::poll);
    }

    @Deactivate
    void close() {
        timer.shutdownNow();
    }

    private void poll() {
        int delay = RETRY_SECONDS;
        try {
            if (tree.status().quorate()) {
                survey();
                delay = INTERVAL_SECONDS;
            }
        } catch (TreeException | IOException e) {
            LOG.log(Level.DEBUG, "cannot record the hardware layouts yet", e);
        } catch (InterruptedException _) {
            return;
        }
        if (!timer.isShutdown()) {
            var _ = timer.schedule(this::poll, delay, TimeUnit.SECONDS);
        }
    }

    private void survey() throws TreeException, IOException, InterruptedException {
        if (unrecorded().isEmpty()) {
            return;
        }
        var runs = new PastRuns(events);
        // An upgraded node writes the record before its event, so the files must be read after the events.
        ClusterTree.await(tree.sync());
        var unrecorded = unrecorded();
        for (var vm : unrecorded) {
            if (layouts.hasRun(vm.id(), runs)
                    || (vm.node().equals(self) && machines.layout(vm.id()).equals(Optional.of(Layout.RELEASE_0_2)))) {
                layouts.write(vm.id(), vm.settings(), Layout.RELEASE_0_2);
            }
        }
        if (runs.silent().isEmpty()
                && unrecorded.stream().anyMatch(vm -> vm.node().equals(self))) {
            tree.makeFolders(SURVEYED);
            ClusterTree.await(tree.put(SURVEYED + "/" + self, new byte[0]));
        }
    }

    private List<Vm> unrecorded() throws TreeException {
        var vms = new ArrayList<Vm>();
        var surveyed = new HashMap<String, Boolean>();
        for (var guest : ClusterView.of(tree).guests().all()) {
            if (guest.type() == GuestType.QEMU
                    && !surveyed.computeIfAbsent(guest.node(), node -> tree.has(SURVEYED + "/" + node))) {
                var vm = new Vm(
                        guest.id(), guest.node(), guest.config().current().asText());
                if (!hasRecord(vm)) {
                    vms.add(vm);
                }
            }
        }
        return vms;
    }

    private boolean hasRecord(Vm vm) throws TreeException {
        try {
            return layouts.read(vm.id(), vm.settings()).isPresent();
        } catch (IOException _) {
            return true; // The next start reports the invalid record.
        }
    }
}
