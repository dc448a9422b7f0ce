package org.quorate.config.readdress;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.quorate.config.AuthKey;
import org.quorate.config.ClusterConfig;
import org.quorate.config.ClusterMembers;
import org.quorate.config.ConfigurationException;
import org.quorate.config.NodeEntry;
import org.quorate.config.catchup.LocalFile;
import org.quorate.config.catchup.Offer;
import org.quorate.config.catchup.Replies;
import org.quorate.input.IoErrors;

/**
 * Gives one node new addresses without the cluster. It needs neither a running node nor a writable cluster file system.
 *
 * @param file the local {@code corosync.conf}
 * @param name the name of the node, if it is known
 * @param quorate whether this node runs and is quorate
 * @param clusterFiles returns the text at a path of this node's copy of the cluster file system; empty if there is none
 */
public record OfflineMove(
        Path file, Optional<String> name, LocalMachine machine, boolean quorate, UnaryOperator<String> clusterFiles) {
    /**
     * The outcome of a move.
     *
     * @param changed whether a running node must restart
     */
    public record Result(List<String> lines, boolean changed) {}

    /**
     * Replaces the node's file in one atomic write, which commits the move. Blocks for a few seconds to call the other nodes.
     *
     * @param force whether to proceed although the machine lacks the addresses, or another node was given other ones
     * @throws ConfigurationException if the node's present file is missing or invalid
     */
    public Result run(NewAddresses wanted, boolean force, boolean dryRun)
            throws ConfigurationException, ReaddressException, InterruptedException {
        var own = ClusterConfig.load(file);
        var report = new MoveReport();
        var planned =
                OfflinePlan.of(own, clusterFiles.apply("corosync.conf"), offers(own, wanted), wanted, force, report);
        var self = planned.flatMap(plan -> check(plan.edit(), wanted, force, report));
        report.refuseIfObstructed();
        if (dryRun) {
            return new Result(report.asDryRun(), false);
        }
        var plan = planned.orElseThrow();
        boolean changed = !plan.file().text().equals(own.document().text());
        try {
            if (changed) {
                plan.file().write(file);
            }
            if (self.isPresent()) {
                changed |= !machine.follow(
                                plan.edit().next(),
                                self.get(),
                                wanted.management().keySet())
                        .isEmpty();
            }
        } catch (IOException e) {
            throw new ReaddressException("cannot write " + IoErrors.withPath(e) + "; fix that, and repeat the command");
        }
        return new Result(
                report.endingWith(
                        changed
                                ? "this node has the new addresses; give the same file to each other node"
                                : "this node has these addresses already"),
                changed);
    }

    /** Calls the old and the new addresses, because any node may still run at the former, or already at the latter. */
    private List<Offer> offers(ClusterConfig own, NewAddresses wanted) throws InterruptedException {
        var offers = new ArrayList<Offer>();
        if (quorate) {
            offers.add(new Offer(
                    "this node", true, own.configVersion(), own.document().text()));
            return offers;
        }
        var key = new LocalFile(file, name).key(own).orElse(null);
        if (key != null) {
            var nodes = new ArrayList<>(own.nodes());
            AddressEdit.of(own, wanted, new MoveReport())
                    .ifPresent(edit -> nodes.addAll(edit.next().nodes()));
            try {
                offers.addAll(Replies.collect(nodes, key, Offer.NOTHING, Offer::quorate)
                        .offers());
            } finally {
                key.clear();
            }
        }
        return offers;
    }

    /** Checks that the node could start with the file, and returns its name. */
    private Optional<String> check(AddressEdit edit, NewAddresses wanted, boolean force, MoveReport report) {
        var next = edit.next();
        var self = identify(next);
        if (self.isEmpty()) {
            report.risk(force, "no node would have the name or an address of this machine", "configure the interfaces");
            return self;
        }
        machine.missing(self.get(), wanted).forEach(problem -> report.risk(force, problem, "configure the interface"));
        try {
            var _ = ClusterMembers.resolve(next, self, machine.resolver(), machine.addresses(), _ -> true);
            AuthKey.read(next, file).ifPresent(AuthKey::clear);
        } catch (ConfigurationException e) {
            report.obstacles("with the new addresses, ", e);
        }
        machine.preview(self.get(), wanted, edit, clusterFiles, report);
        return self;
    }

    /** The options of a stopped node are unknown. The packages start it with its host name, and other nodes go by their addresses. */
    private Optional<String> identify(ClusterConfig next) {
        return name.or(() -> next.nodes().stream()
                        .map(NodeEntry::name)
                        .filter(machine.hostName()::equals)
                        .findFirst())
                .or(() -> next.nodes().stream()
                        .filter(node -> node.ringAddresses().values().stream()
                                .flatMap(text -> machine.resolver().resolve(text).stream())
                                .anyMatch(machine.addresses()::contains))
                        .map(NodeEntry::name)
                        .findFirst());
    }
}
