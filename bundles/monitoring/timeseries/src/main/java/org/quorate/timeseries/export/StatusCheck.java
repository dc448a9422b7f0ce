package org.quorate.timeseries.export;

import java.util.List;
import org.osgi.service.component.annotations.Component;
import org.quorate.pve.formats.FormatProblem;
import org.quorate.pve.formats.SecretFile;
import org.quorate.spi.files.FileCheck;
import org.quorate.spi.files.FileProblem;

/** Checks {@code status.cfg} and the tokens of its servers. */
@Component
public final class StatusCheck implements FileCheck {
    @Override
    public List<String> files() {
        return List.of(StatusConfig.FILE, "priv/metricserver/*.pw");
    }

    @Override
    public List<FileProblem> check(String path, byte[] content) {
        return path.equals(StatusConfig.FILE)
                ? StatusConfig.parse(content).problems().stream()
                        .map(FormatProblem::asWarning)
                        .toList()
                : SecretFile.check(content);
    }
}
