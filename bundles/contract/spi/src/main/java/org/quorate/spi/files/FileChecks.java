package org.quorate.spi.files;

import java.util.List;
import java.util.Optional;
import org.osgi.annotation.versioning.ProviderType;

/** Applies the registered {@link FileCheck} services to content that need not be saved. An OSGi service; thread safe. */
@ProviderType
public interface FileChecks {
    /** Returns the problems that a file would have with this content; absent if no check covers the path. Blocks while plugins check it. */
    Optional<List<FileProblem>> check(String path, byte[] content) throws InterruptedException;
}
