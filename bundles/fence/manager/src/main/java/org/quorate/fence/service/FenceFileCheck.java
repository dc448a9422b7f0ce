package org.quorate.fence.service;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import org.osgi.service.component.annotations.Component;
import org.quorate.fence.config.FenceConfig;
import org.quorate.fence.config.FenceConfigException;
import org.quorate.spi.files.FileCheck;
import org.quorate.spi.files.FileProblem;

/** Reports the warnings of a valid {@code ha/fence.cfg}. The fence service reports an invalid one. */
@Component
public final class FenceFileCheck implements FileCheck {
    @Override
    public List<String> files() {
        return List.of(FenceFile.PATH);
    }

    @Override
    public List<FileProblem> check(String path, byte[] content) {
        try {
            return FenceConfig.parse(new String(content, UTF_8)).warnings().entrySet().stream()
                    .map(warning -> FileProblem.warning(warning.getKey(), warning.getValue()))
                    .toList();
        } catch (FenceConfigException _) {
            return List.of();
        }
    }
}
