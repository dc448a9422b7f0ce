package org.quorate.storage;

import java.util.OptionalLong;

/**
 * A {@linkplain VolumeClaim claim} on a volume of a shared storage.
 *
 * @param volume a volume ID, or a storage ID while the volume is being created
 * @param guest empty for a command that acts for no guest
 * @param access {@code attach}, {@code read}, {@code run}, {@code create}, {@code change} or {@code delete}
 * @param binding false if other nodes ignore the claim, because its node is offline and has lost the guest, or was fenced or removed
 */
public record ClaimedVolume(
        String volume, String node, OptionalLong guest, String access, String operation, boolean binding) {}
