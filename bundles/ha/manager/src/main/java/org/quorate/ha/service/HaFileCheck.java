package org.quorate.ha.service;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.stream.Stream;
import org.osgi.service.component.annotations.Component;
import org.quorate.ha.HaFile;
import org.quorate.ha.config.HaConfig;
import org.quorate.spi.files.FileCheck;
import org.quorate.spi.files.FileProblem;

/** Reports the invalid lines of the HA files. The HA status reports the problems that involve several files. */
@Component
public final class HaFileCheck implements FileCheck {
    @Override
    public List<String> files() {
        return Stream.of(HaFile.values()).map(HaFile::path).toList();
    }

    @Override
    public List<FileProblem> check(String path, byte[] content) {
        return Stream.of(HaFile.values())
                .filter(file -> file.path().equals(path))
                .flatMap(file -> HaConfig.check(file, new String(content, UTF_8)).stream())
                .map(problem -> problem.error()
                        ? FileProblem.error(problem.line(), problem.text())
                        : FileProblem.warning(problem.line(), problem.text()))
                .toList();
    }
}
