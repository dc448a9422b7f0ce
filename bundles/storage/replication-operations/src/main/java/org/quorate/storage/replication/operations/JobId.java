package org.quorate.storage.replication.operations;

import org.quorate.pve.formats.ReplicationConfig;
import org.quorate.spi.operation.OperationException;
import org.quorate.spi.rest.Field;

/** The ID of a replication job, such as {@code 100-0}. */
public record JobId(
        @Field(value = "job ID", pattern = ReplicationConfig.ID, rule = ReplicationConfig.ID_RULE)
        String text) {
    /** The ACL path of the guest, for a parameter named {@code id}. */
    static final String GUEST = "/vms/{id.guest}";

    long guest() {
        return Long.parseLong(text.substring(0, text.indexOf('-')));
    }

    ReplicationConfig.Job in(ReplicationConfig config) {
        return config.find(text).orElseThrow(() -> OperationException.notFound("replication job '" + text + "'"));
    }
}
