package org.quorate.spi.files;

import java.util.List;
import org.osgi.annotation.versioning.ConsumerType;

/**
 * Validates files of the cluster file system that a bundle reads. Register it as a service.
 *
 * <p>The node calls the check when it is registered and after each change of a matching file. It logs each new problem, and lists it in
 * {@code quorate doctor} until the file is fixed or removed. A missing file is not checked.
 */
@ConsumerType
public interface FileCheck {
    /**
     * Returns the paths to check, without a leading slash, such as {@code storage.cfg}. An asterisk matches any characters within one path
     * segment. Called once.
     */
    List<String> files();

    /**
     * Returns the problems of a file, or an empty list. The result must depend only on the arguments. A call that throws or takes more than
     * 2 s is reported as a problem of the file.
     */
    List<FileProblem> check(String path, byte[] content);
}
