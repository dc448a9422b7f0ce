package org.quorate.health.checks;

import java.util.List;
import org.osgi.service.component.annotations.Component;
import org.quorate.pve.formats.DatacenterConfig;
import org.quorate.spi.files.FileCheck;
import org.quorate.spi.files.FileProblem;

/** Checks {@code datacenter.cfg}, which several bundles read. */
@Component
public final class DatacenterCheck implements FileCheck {
    @Override
    public List<String> files() {
        return List.of(DatacenterConfig.FILE);
    }

    @Override
    public List<FileProblem> check(String path, byte[] content) {
        return DatacenterConfig.parse(content).check();
    }
}
