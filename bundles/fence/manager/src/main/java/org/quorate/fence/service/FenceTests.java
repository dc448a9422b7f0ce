package org.quorate.fence.service;

import java.util.HashSet;
import java.util.Optional;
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
        // A device may allow only one session, and a node often cannot reach its own BMC.
        var probed = new HashSet<String>();
        for (var node : devices.file().nodes().entrySet()) {
            for (var level : node.getValue()) {
                for (var step : level.steps()) {
                    round.validate(
                            "fence device " + step.device() + " for " + node.getKey(), () -> validate(devices, step));
                    if (!node.getKey().equals(self) && probed.add(step.device())) {
                        round.probe(
                                "the probe of fence device " + step.device(),
                                () -> problem(devices.probe(node.getKey(), devices.prepare(step))
                                        .problem()));
                    }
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
