package org.quorate.quorum.disk.sbd.reader;

import java.util.UUID;
import org.quorate.quorum.disk.sbd.ReaderRecord;

/**
 * Identifies this node on an SBD device.
 *
 * @param cluster see {@link ReaderRecord#clusterId}
 * @param boot the kernel's boot id
 */
public record Identity(String node, UUID cluster, UUID boot) {}
