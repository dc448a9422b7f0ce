package org.quorate.quorum.votequorum;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.quorate.config.ActiveConfiguration;
import org.quorate.config.QuorumOptions;
import org.quorate.quorum.QuorumStatus;
import org.quorate.quorum.advice.DeviceState;
import org.quorate.spi.quorum.QuorumDevice;
import org.quorate.spi.quorum.QuorumDevice.Report;

/** Tracks the {@link QuorumDevice} services and selects the report of the configured device. */
@Component(service = DeviceReports.class)
public final class DeviceReports {
    private final List<QuorumDevice> devices = new CopyOnWriteArrayList<>();

    /** A report together with its effect on the vote tally. */
    record Observed(Report report, DeviceState state) {}

    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    void addDevice(QuorumDevice device) {
        devices.add(device);
    }

    void removeDevice(QuorumDevice device) {
        devices.removeIf(one -> one == device);
    }

    Optional<Observed> observe(ActiveConfiguration configuration, QuorumStatus status) {
        boolean voting = status.device().filter(QuorumStatus.Device::cast).isPresent();
        return configuration
                .cluster()
                .quorum()
                .device()
                .map(QuorumOptions.Device::model)
                .flatMap(model -> devices.stream()
                        .flatMap(device -> QuorumInputs.report(device).stream())
                        .findFirst()
                        .or(() -> missing(model, voting))
                        .map(report -> new Observed(
                                report,
                                new DeviceState(
                                        model,
                                        report.kind(),
                                        report.name(),
                                        voting,
                                        !voting && report.otherPartition().isPresent(),
                                        report.reason(),
                                        report.remedies()))));
    }

    /** A QDevice may be run by corosync-qdevice, and a plugin may vote without a report. */
    private static Optional<Report> missing(String model, boolean voting) {
        return model.equals("net") || voting
                ? Optional.empty()
                : Optional.of(
                        new Report(
                                model.equals("disk") ? "quorum disk" : "quorum device",
                                "",
                                Optional.empty(),
                                "no bundle on this node reports on model " + model,
                                Optional.empty(),
                                List.of(
                                        "check quorum.device with 'quorate config warnings', and its bundle with 'quorate bundle list'")));
    }
}
