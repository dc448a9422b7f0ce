package org.quorate.health.command;

import org.apache.felix.service.command.Descriptor;
import org.apache.felix.service.command.annotations.GogoCommand;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.health.Health;
import org.quorate.health.report.HealthReport;
import org.quorate.spi.command.ProgramResult;

/** Prints the findings of all nodes in the shell. */
@Component(service = DoctorCommand.class)
@GogoCommand(scope = "health", function = "doctor")
public final class DoctorCommand {
    private final Health health;

    /** Creates the command. */
    @Activate
    public DoctorCommand(@Reference Health health) {
        this.health = health;
    }

    /** Lists the findings; the worst one determines the exit code. */
    @Descriptor("Lists what is wrong or at risk in the cluster, worst first, with remedies")
    public ProgramResult doctor() {
        var report = new HealthReport(health.cluster());
        return ProgramResult.of(report.exitCode(), report.text(), report.document());
    }
}
