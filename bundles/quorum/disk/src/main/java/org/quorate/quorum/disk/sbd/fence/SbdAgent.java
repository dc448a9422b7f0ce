package org.quorate.quorum.disk.sbd.fence;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.quorum.disk.io.BlockDevice;
import org.quorate.quorum.disk.sbd.SbdDisk;
import org.quorate.quorum.disk.sbd.SbdMessage.Command;
import org.quorate.quorum.disk.sbd.reader.SbdNode;
import org.quorate.spi.fence.AgentAction;
import org.quorate.spi.fence.AgentAnswer;
import org.quorate.spi.fence.AgentMetadata;
import org.quorate.spi.fence.AgentMetadata.Parameter;
import org.quorate.spi.fence.FenceAgent;
import org.quorate.spi.fence.FenceAgentException;
import org.quorate.spi.fence.ParameterRule;

/**
 * Fences with a poison pill. Its name differs from that of the program {@code fence_sbd}, so that a node without this
 * bundle does not fall back to the program, which reports success even if no reader is armed.
 */
@Component(property = FenceAgent.NAME + "=fence_sbd_native")
public final class SbdAgent implements FenceAgent {
    private static final AgentMetadata METADATA = new AgentMetadata(
            "Poison pill on a shared disk, for nodes that run the built-in SBD reader",
            false,
            List.of(
                    new Parameter("device", List.of("devices"), "Path of the shared disk, the same on all nodes"),
                    new Parameter("plug", List.of("port"), "Name of the node"),
                    new Parameter("message", List.of(), "What the machine does: reset or off")));

    private final Sender.Host host;

    /** Creates the agent of a node. */
    @Activate
    public SbdAgent(@Reference SbdNode node) {
        this(new NodeView(node));
    }

    SbdAgent(Sender.Host host) {
        this.host = host;
    }

    @Override
    public AgentMetadata metadata() {
        return METADATA;
    }

    @Override
    public List<ParameterRule> parameterRules() {
        return List.of(
                ParameterRule.required("device"),
                ParameterRule.required("plug"),
                ParameterRule.defaulted("message", "reset"));
    }

    @Override
    public boolean offIsProof() {
        return true;
    }

    @Override
    public boolean unfencesAtStart() {
        return true;
    }

    @Override
    public Duration waitTime(AgentAction action, Map<String, String> parameters) throws FenceAgentException {
        if (action != AgentAction.OFF) return Duration.ZERO;
        try (var disk = open(parameters)) {
            return new Sender(disk, host).waitTime(parameters.getOrDefault("plug", ""));
        } catch (IOException e) {
            throw new FenceAgentException(String.valueOf(e.getMessage()));
        }
    }

    @Override
    public AgentAnswer run(AgentAction action, Map<String, String> parameters, Duration timeout)
            throws InterruptedException {
        var node = parameters.getOrDefault("plug", "");
        try (var disk = open(parameters)) {
            var command = command(parameters.getOrDefault("message", "reset"));
            var sender = new Sender(disk, host);
            switch (action) {
                case STATUS -> {
                    return new AgentAnswer.Power(sender.isOn(node));
                }
                case OFF -> sender.fence(node, command, timeout);
                case ON -> sender.unfence(node);
            }
            return new AgentAnswer.Done();
        } catch (IOException e) {
            return new AgentAnswer.Failed(String.valueOf(e.getMessage()));
        }
    }

    private static Command command(String message) throws IOException {
        return switch (message) {
            case "reset" -> Command.RESET;
            case "off" -> Command.OFF;
            default -> throw new IOException("the parameter 'message' is '" + message + "'; use reset or off");
        };
    }

    private SbdDisk open(Map<String, String> parameters) throws IOException {
        var device = parameters.getOrDefault("device", "");
        if (!device.matches("/\\P{Cntrl}+") || device.contains(",/")) {
            throw new IOException("the parameter 'device' is '" + device + "'; give the absolute path of one disk");
        }
        return SbdDisk.open(BlockDevice::open, Path.of(device), host::formerNames);
    }
}
