package org.quorate.plugins.cluster;

import java.util.List;
import org.osgi.service.component.annotations.Component;
import org.quorate.spi.files.FileCheck;
import org.quorate.spi.files.FileProblem;

/** Checks the list of the plugins that every node must run. */
@Component
public final class CommittedStateCheck implements FileCheck {
    @Override
    public List<String> files() {
        return List.of(CommittedState.PATH);
    }

    @Override
    public List<FileProblem> check(String path, byte[] content) {
        try {
            var _ = JsonFormat.committed(content);
            return List.of();
        } catch (IllegalArgumentException e) {
            return List.of(FileProblem.warning(
                    0,
                    "the file is invalid, so plugins cannot be changed: " + e.getMessage()
                            + "; restore it with 'quorate tree restore'"));
        }
    }
}
