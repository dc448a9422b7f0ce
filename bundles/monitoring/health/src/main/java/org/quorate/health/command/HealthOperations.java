package org.quorate.health.command;

import java.util.List;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.health.Health;
import org.quorate.health.report.HealthReport;
import org.quorate.spi.command.ProgramResult;
import org.quorate.spi.operation.Command;
import org.quorate.spi.operation.Operation;
import org.quorate.spi.operation.OperationProvider;
import org.quorate.spi.operation.Reply;
import org.quorate.spi.operation.Route;
import org.quorate.spi.rest.Allowed;

/** Reports the findings of all nodes. */
@Component
public final class HealthOperations implements OperationProvider {
    private final Health health;

    /** The findings, worst first; {@code status} is {@code ok}, {@code warning} or {@code critical}. */
    public record Report(String status, List<Item> findings) implements Reply {}

    /** One finding; {@code nodes} is empty if it concerns the whole cluster. */
    public record Item(String severity, String check, List<String> nodes, String message, String remedy, boolean stale)
            implements Reply {}

    /** Creates the operations. */
    @Activate
    public HealthOperations(@Reference Health health) {
        this.health = health;
    }

    @Operation(
            "List what is wrong or at risk in the cluster, worst first, with remedies.\nThe exit code is 3 for warnings, and 4 for a critical finding.")
    @Route(value = "GET /cluster/health", view = "reply")
    @Command(value = "health status|doctor", view = "text")
    @Allowed("Sys.Audit")
    public HealthReport health() {
        return new HealthReport(health.cluster());
    }

    static ProgramResult text(HealthReport result) {
        return ProgramResult.of(result.exitCode(), result.text(), result.document());
    }

    static Report reply(HealthReport result) {
        return new Report(
                result.status(),
                result.findings().stream()
                        .map(entry -> new Item(
                                HealthReport.label(entry.finding().severity()),
                                entry.check(),
                                entry.nodes(),
                                entry.finding().message(),
                                entry.finding().remedy(),
                                entry.stale()))
                        .toList());
    }
}
