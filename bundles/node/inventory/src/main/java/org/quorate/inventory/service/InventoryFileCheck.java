package org.quorate.inventory.service;

import java.util.List;
import java.util.stream.Stream;
import org.osgi.service.component.annotations.Component;
import org.quorate.pve.formats.BackupJobs;
import org.quorate.pve.formats.FormatProblem;
import org.quorate.pve.formats.GuestConfig;
import org.quorate.pve.formats.GuestType;
import org.quorate.pve.formats.ReplicationConfig;
import org.quorate.spi.files.FileCheck;
import org.quorate.spi.files.FileProblem;

/** Checks the files that describe guests, and replication and backup jobs. */
@Component(service = FileCheck.class)
public final class InventoryFileCheck implements FileCheck {
    @Override
    public List<String> files() {
        return List.of(
                GuestType.QEMU.glob(),
                GuestType.LXC.glob(),
                ReplicationConfig.FILE,
                BackupJobs.FILE,
                BackupJobs.CRON_FILE);
    }

    @Override
    public List<FileProblem> check(String path, byte[] content) {
        return switch (path) {
            case ReplicationConfig.FILE ->
                warnings(ReplicationConfig.parse(content).problems());
            case BackupJobs.FILE -> warnings(BackupJobs.parse(content).problems());
            case BackupJobs.CRON_FILE -> cron(BackupJobs.parseCron(content));
            default -> guest(path, content);
        };
    }

    private static List<FileProblem> guest(String path, byte[] content) {
        if (!path.matches(".*/[1-9][0-9]*\\.conf")) {
            return List.of(FileProblem.warning(0, "the file is ignored; a guest's file must be named ID.conf"));
        }
        var type = path.matches(".*/lxc/[^/]*") ? GuestType.LXC : GuestType.QEMU;
        return warnings(GuestConfig.parse(path, type, content).problems());
    }

    /** Adds one warning for a file with enabled jobs, because an operator could rely on their backups. */
    private static List<FileProblem> cron(BackupJobs config) {
        var idle = config.jobs().stream()
                .limit(1)
                .map(
                        job -> FileProblem.warning(
                                job.line(),
                                "Quorate does not run the jobs of this file; replace them with 'quorate backup-job add', or make sure that cron runs them"));
        return Stream.concat(warnings(config.problems()).stream(), idle).toList();
    }

    private static List<FileProblem> warnings(List<FormatProblem> problems) {
        return problems.stream().map(FormatProblem::asWarning).toList();
    }
}
