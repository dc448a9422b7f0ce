package org.quorate.quorum.advice;

import java.util.List;

/**
 * Describes the quorum device as this node observes it.
 *
 * @param model the value of {@code quorum.device.model}
 * @param kind the kind of device as it reads after "the", such as "QDevice" or "quorum disk"
 * @param name its address or path; empty if unknown
 * @param voting whether its votes count in this partition
 * @param elsewhere whether it votes for another partition
 * @param reason why it votes for this partition or not, in one line
 * @param remedies steps that would restore its vote
 */
public record DeviceState(
        String model,
        String kind,
        String name,
        boolean voting,
        boolean elsewhere,
        String reason,
        List<String> remedies) {
    /** Copies the list. */
    public DeviceState {
        remedies = List.copyOf(remedies);
    }

    /** Returns whether this is the client of a QNetd server. */
    public boolean isQDevice() {
        return model.equals("net");
    }

    /** Returns the kind as it reads at the start of a line, such as "Quorum disk". */
    public String title() {
        return kind.isEmpty() ? kind : Character.toUpperCase(kind.charAt(0)) + kind.substring(1);
    }

    /** Returns a clause for a device that does not vote, such as "the QDevice casts no vote: ...". */
    public String problem() {
        return "the " + kind + " casts no vote: " + reason;
    }
}
