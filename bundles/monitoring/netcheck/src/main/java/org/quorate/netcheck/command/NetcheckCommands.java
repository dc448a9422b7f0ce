package org.quorate.netcheck.command;

import java.util.List;
import java.util.TreeSet;
import org.apache.felix.service.command.Descriptor;
import org.apache.felix.service.command.Parameter;
import org.apache.felix.service.command.annotations.GogoCommand;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.component.annotations.ReferencePolicyOption;
import org.quorate.netcheck.CheckException;
import org.quorate.netcheck.CheckPlan;
import org.quorate.netcheck.NetworkCheck;
import org.quorate.spi.command.CommandFailedException;
import org.quorate.spi.command.Required;

/** Checks the network between the members. The check takes about 30 s, and ten minutes more with {@code --long}. */
@Component(service = NetcheckCommands.class)
@GogoCommand(scope = "pvecm", function = "netcheck")
public final class NetcheckCommands {
    private static final String USUAL_COUNT = "10000";

    @Reference(
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC,
            policyOption = ReferencePolicyOption.GREEDY)
    private volatile @Nullable NetworkCheck check;

    /** Checks whether the network between the members is suitable for a cluster. */
    @Descriptor("Checks whether the network between the members is suitable for a cluster")
    public NetcheckResult netcheck(
            @Descriptor("run ten minutes longer, to detect multicast that stops after five minutes")
                    @Parameter(
                            names = {"-l", "--long"},
                            presentValue = "true",
                            absentValue = "false")
                    boolean lengthy,
            @Descriptor("treat multicast problems as faults even if the transport is not udp")
                    @Parameter(
                            names = {"-m", "--multicast"},
                            presentValue = "true",
                            absentValue = "false")
                    boolean multicast,
            @Descriptor("print JSON")
                    @Parameter(
                            names = {"-j", "--json"},
                            presentValue = "true",
                            absentValue = "false")
                    boolean json,
            @Descriptor("number of packets in the rate test")
                    @Parameter(
                            names = {"-c", "--count"},
                            absentValue = USUAL_COUNT)
                    int count,
            @Descriptor("names or IDs of the other nodes (default: all members)") String[] nodes)
            throws CommandFailedException, InterruptedException {
        try {
            var usual = lengthy ? CheckPlan.USUAL.lengthy() : CheckPlan.USUAL;
            var plan = new CheckPlan(
                    count, usual.intervalMicros(), usual.longCount(), usual.longIntervalMillis(), multicast);
            var report = Required.service(check, "network check").check(plan, new TreeSet<>(List.of(nodes)));
            return new NetcheckResult(report, json);
        } catch (IllegalArgumentException | CheckException e) {
            throw new CommandFailedException("netcheck: " + e.getMessage());
        }
    }
}
