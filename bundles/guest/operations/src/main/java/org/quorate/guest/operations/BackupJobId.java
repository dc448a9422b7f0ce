package org.quorate.guest.operations;

import org.quorate.pve.formats.JobsConfig;
import org.quorate.spi.operation.OperationException;
import org.quorate.spi.rest.Field;

/** The ID of an existing backup job, as a parameter. */
public record BackupJobId(
        @Field(value = "job ID", longest = MAX_CHARS) String text) {
    static final int MAX_CHARS = 50;

    JobsConfig.Job in(JobsConfig config) {
        return config.find(text).orElseThrow(() -> OperationException.notFound("backup job '" + text + "'"));
    }
}
