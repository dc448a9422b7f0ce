package org.quorate.fence;

import java.util.Map;

/**
 * A change of one device or connection in the staged fence configuration.
 *
 * <p>In {@code parameters}, an empty value removes its key, and keys that are omitted stay as they are. The {@code number} of a connection
 * is its position in {@link FenceDevice#connections}, from 1.
 */
public sealed interface FenceEdit {
    /** Returns the name of the device. */
    String device();

    /** Adds a device after all others. */
    record AddDevice(String device, String agent, Map<String, String> parameters) implements FenceEdit {}

    /** Changes the parameters of a device. */
    record ChangeDevice(String device, Map<String, String> parameters) implements FenceEdit {}

    /** Removes a device with its connections and its stored secrets. */
    record RemoveDevice(String device) implements FenceEdit {}

    /** Connects a device to a node. */
    record AddConnection(String device, String node, Map<String, String> parameters) implements FenceEdit {}

    /** Changes the parameters of a connection. */
    record ChangeConnection(String device, int number, Map<String, String> parameters) implements FenceEdit {}

    /** Removes a connection. */
    record RemoveConnection(String device, int number) implements FenceEdit {}
}
