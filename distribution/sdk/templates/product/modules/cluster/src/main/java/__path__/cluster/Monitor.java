package __package__.cluster;

import __package__.api.Appliance;
import java.lang.System.Logger.Level;
import java.time.Duration;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.quorate.condition.ClusterSingleton;

/** Polls the appliance from one node of the cluster, and logs each change. */
@Component
@ClusterSingleton
public final class Monitor {
    private static final System.Logger LOG = System.getLogger(Monitor.class.getName());

    private final Thread thread;

    @Activate
    public Monitor(@Reference Appliance appliance) {
        thread = Thread.ofVirtual().name("__name__-monitor").start(() -> poll(appliance));
    }

    private static void poll(Appliance appliance) {
        try {
            var last = "";
            while (true) {
                var state = appliance.state();
                if (!state.equals(last)) {
                    LOG.log(Level.INFO, "__name__: the appliance is {0}", state);
                }
                last = state;
                Thread.sleep(Duration.ofSeconds(30));
            }
        } catch (InterruptedException e) {
            LOG.log(Level.INFO, "__name__: monitoring has stopped on this node");
        }
    }

    @Deactivate
    void stop() throws InterruptedException {
        thread.interrupt();
        thread.join();
    }
}
