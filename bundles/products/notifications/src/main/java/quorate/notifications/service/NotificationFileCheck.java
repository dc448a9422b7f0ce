package quorate.notifications.service;

import java.util.List;
import org.osgi.service.component.annotations.Component;
import org.quorate.pve.formats.FormatProblem;
import org.quorate.spi.files.FileCheck;
import org.quorate.spi.files.FileProblem;
import quorate.notifications.config.ConfigProblems;
import quorate.notifications.config.NotificationConfig;

/** Validates each of the two files by itself. {@link NotificationCheck} reports the problems that involve both. */
@Component
public final class NotificationFileCheck implements FileCheck {
    @Override
    public List<String> files() {
        return List.of(NotificationConfig.FILE, NotificationConfig.PRIVATE_FILE);
    }

    @Override
    public List<FileProblem> check(String path, byte[] content) {
        return ConfigProblems.inFile(path, content).stream()
                .map(FormatProblem::asWarning)
                .toList();
    }
}
