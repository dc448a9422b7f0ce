package org.quorate.fence.command;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.quorate.fence.FenceAdministration.DraftDevices;
import org.quorate.fence.FenceAgentInfo;
import org.quorate.fence.FenceDevice;
import org.quorate.spi.operation.JsonName;
import org.quorate.spi.operation.Reply;

/** The replies of {@link DeviceOperations} about configured devices and their agents. */
public final class FenceDeviceReplies {
    private FenceDeviceReplies() {}

    /** See {@link DraftDevices}. */
    public record StagedDevices(List<StagedDevice> devices, String revision, String problem) implements Reply {}

    /** A device. {@code hidden} has the keys whose values may be secret. */
    public record StagedDevice(
            String device, String agent, Map<String, String> options, List<String> hidden, List<Connection> connections)
            implements Reply {}

    /** A connection of a device to a node. */
    public record Connection(int number, String node, Map<String, String> options, List<String> hidden)
            implements Reply {}

    /** An entry of the list of agents. */
    public record AgentName(String agent) implements Reply {}

    /** See {@link FenceAgentInfo}. */
    public record Agent(String agent, String provider, String description, List<Parameter> parameters)
            implements Reply {}

    /** One parameter of an {@link Agent}. */
    public record Parameter(
            String name,
            String description,
            boolean required,
            boolean secret,
            @JsonName("default") Optional<String> defaultValue)
            implements Reply {}

    static StagedDevices of(DraftDevices draft) {
        return new StagedDevices(
                draft.devices().stream().map(FenceDeviceReplies::device).toList(), draft.revision(), draft.problem());
    }

    private static StagedDevice device(FenceDevice device) {
        var connections = new ArrayList<Connection>();
        for (var connection : device.connections()) {
            var parameters = connection.parameters();
            connections.add(new Connection(
                    connections.size() + 1,
                    connection.node(),
                    new TreeMap<>(parameters.values()),
                    parameters.hidden()));
        }
        var parameters = device.parameters();
        return new StagedDevice(
                device.name(), device.agent(), new TreeMap<>(parameters.values()), parameters.hidden(), connections);
    }

    static Agent of(FenceAgentInfo agent) {
        var parameters = agent.parameters().stream()
                .map(one ->
                        new Parameter(one.name(), one.description(), one.required(), one.secret(), one.defaultValue()))
                .toList();
        return new Agent(agent.name(), agent.provider(), agent.description(), parameters);
    }
}
