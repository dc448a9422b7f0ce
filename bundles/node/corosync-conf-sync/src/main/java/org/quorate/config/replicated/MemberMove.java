package org.quorate.config.replicated;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.quorate.config.ActiveConfiguration;
import org.quorate.config.ClusterConfig;
import org.quorate.config.ClusterMembers;
import org.quorate.config.ConfigurationException;
import org.quorate.config.LocalAddresses;
import org.quorate.config.NameResolver;
import org.quorate.config.readdress.AddressEdit;
import org.quorate.config.readdress.LocalMachine;
import org.quorate.config.readdress.MoveReport;
import org.quorate.config.readdress.NewAddresses;
import org.quorate.input.IoErrors;
import org.quorate.ring.ClusterRing;
import org.quorate.ring.RingControl;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeException;

/** This member's replies to the node that runs a {@link Readdress}. Each is the text of a {@link MoveReport}. The methods may block. */
record MemberMove(
        ActiveConfiguration configuration,
        ClusterRing ring,
        RingControl control,
        Supplier<Optional<ClusterTree>> tree,
        Path home) {
    private static final String SOURCE = "the new addresses";

    /** Chooses the method for a file that follows the configuration in use. */
    static MoveMethod method(ActiveConfiguration configuration, ClusterConfig next) throws ConfigurationException {
        var before = configuration.members();
        var after = ClusterMembers.resolve(
                next, Optional.of(before.local().name()), NameResolver.system(), LocalAddresses.system(), _ -> true);
        return MoveMethod.of(before, after, next);
    }

    /** Returns what a list of addresses would change on this machine, and what prevents that. */
    String preview(String list) {
        var report = new MoveReport();
        var machine = LocalMachine.of(home);
        try {
            var wanted = NewAddresses.parse(list, SOURCE);
            var missing = machine.missing(self(), wanted);
            missing.forEach(problem -> report.obstacle(problem + "; add it to an interface, and keep the old one"));
            // The caller reports what concerns the file.
            var edit = AddressEdit.of(configuration.cluster(), wanted, new MoveReport());
            if (edit.isPresent()) {
                machine.preview(self(), wanted, edit.get(), this::clusterFile, report);
                if (missing.isEmpty() && edit.get().changes()) {
                    configuration.checkTrial(ClusterConfig.of(
                            method(configuration, edit.get().next()).candidate()));
                }
            }
        } catch (ConfigurationException e) {
            report.obstacles("with the new addresses, ", e);
        }
        return report.text();
    }

    /**
     * Returns why this node has not completed the switch; empty if it has. A moved link must work, although the ring could run on another.
     *
     * @param links the numbers of the moved links, separated by spaces
     */
    String pending(String links) {
        // A member that has not begun the trial, or has reverted it, has no pending change either.
        boolean onTrial = configuration.isOnTrial();
        var problems = pendingLinks(links);
        return links.isEmpty() || (onTrial && configuration.isOnTrial())
                ? problems
                : "it does not use the new addresses";
    }

    private String pendingLinks(String links) {
        var change = control.pendingChange();
        if (change.isPresent() || !ReplicatedTrials.isInEffect(ring, configuration)) {
            return change.orElse("the ring does not use the new addresses");
        }
        var status = ring.status();
        return status.links().stream()
                .filter(link -> List.of(links.split(" ")).contains(Integer.toString(link.link())))
                .filter(link -> link.nodeId() != status.localNodeId()
                        && status.members().contains(link.nodeId())
                        && !link.connected())
                .map(link -> "link " + link.link() + " does not reach " + link.address())
                .collect(Collectors.joining("\n"));
    }

    /** Applies the management addresses of the list if loading the file has not done so, and returns what is still wrong. */
    String finish(String list) {
        var report = new MoveReport();
        try {
            var wanted = NewAddresses.parse(list, SOURCE).management();
            var own = wanted.get(self());
            if (!configuration.isOnTrial()) {
                var _ = LocalMachine.of(home).follow(configuration.cluster(), self(), wanted.keySet());
                if (own != null && !own.equals(configuration.managementAddress())) {
                    configuration.reload();
                }
            }
            if (own != null && !own.equals(configuration.managementAddress())) {
                report.obstacle(self() + ": the management address is still "
                        + configuration.managementAddress().getHostAddress() + "; make " + own.getHostAddress()
                        + " the first address of the host name in /etc/hosts");
            }
        } catch (IOException e) {
            report.obstacle(self() + ": cannot write " + IoErrors.withPath(e));
        } catch (ConfigurationException e) {
            report.obstacles(self() + ": ", e);
        }
        return report.text();
    }

    private String self() {
        return configuration.members().local().name();
    }

    private String clusterFile(String path) {
        try {
            var files = tree.get();
            return files.isPresent() ? new String(files.get().content(path), UTF_8) : "";
        } catch (TreeException _) {
            return "";
        }
    }
}
