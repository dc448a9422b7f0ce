package org.quorate.fence.service;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.fence.FenceRefusedException;
import org.quorate.fence.config.Step;
import org.quorate.gate.FunctionTests;
import org.quorate.node.NodeIdentity;
import org.quorate.node.demand.Demands;
import org.quorate.node.demand.Subsystem;

/** Validates each connection of {@code ha/fence.cfg} against its agent, and queries the power state once through each device. */
@Component
public final class FenceTests implements FunctionTests {
    private final Demands demands;
    private final String self;

    /** Called by the component runtime. */
    @Activate
    public FenceTests(@Reference Demands demands, @Reference NodeIdentity identity) {
        this.demands = demands;
        this.self = identity.name();
    }

    @Override
    public void run(Round round) throws FenceRefusedException, InterruptedException {
        if (!demands.isConfigured(Subsystem.FENCING)) {
            return;
        }
        var devices = demands.find(FenceService.class)
                .orElseThrow(() -> new FenceRefusedException("the fence service is not running"))
                .devices();
        var probes = new HashMap<String, DeviceProbes>();
        for (var node : devices.file().nodes().entrySet()) {
            for (var level : node.getValue()) {
                for (var step : level.steps()) {
                    var name = "fence device " + step.device() + " for " + node.getKey();
                    round.validate(name, () -> validate(devices, step));
                    var device = probes.computeIfAbsent(step.device(), _ -> new DeviceProbes());
                    // A node often cannot reach its own BMC.
                    if (!node.getKey().equals(self) && device.admits(node.getKey())) {
                        round.probeLogin(
                                "the probe of " + name,
                                () -> device.run(() -> problem(devices.probe(node.getKey(), devices.prepare(step))
                                        .problem())));
                    }
                }
            }
        }
    }

    /**
     * The probes of one device in one round. One success is enough, and only that probe is required after the change. They take turns,
     * because a device may allow only one session, but none waits long for a node whose BMC is down.
     */
    private static final class DeviceProbes {
        private static final int MAX_NODES = 4;
        private static final int TURN_SECONDS = 3;

        private final Set<String> nodes = new HashSet<>();
        private final Semaphore turn = new Semaphore(1);
        private volatile boolean answered;

        boolean admits(String node) {
            return nodes.size() < MAX_NODES && nodes.add(node);
        }

        Optional<String> run(Test probe) throws Exception {
            boolean hasTurn = turn.tryAcquire(TURN_SECONDS, TimeUnit.SECONDS);
            try {
                if (answered) {
                    throw new FenceRefusedException("the device was probed for another node");
                }
                var problem = probe.run();
                if (problem.isEmpty()) {
                    answered = true;
                }
                return problem;
            } finally {
                if (hasTurn) {
                    turn.release();
                }
            }
        }
    }

    private static Optional<String> validate(Devices devices, Step step)
            throws FenceRefusedException, InterruptedException {
        return problem(devices.prepare(step).agent().missing());
    }

    private static Optional<String> problem(String text) {
        return Optional.of(text).filter(problem -> !problem.isEmpty());
    }
}
