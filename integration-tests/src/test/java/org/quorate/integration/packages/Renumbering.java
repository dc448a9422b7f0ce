package org.quorate.integration.packages;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.integration.nodes.Await;

/** Moves the nodes n1 to n3 of a set of {@link Containers} between their usual subnets and other ones. */
public final class Renumbering {
    public static final List<Integer> NODES = List.of(1, 2, 3);

    /** The beginnings of the command's progress lines. */
    public static final List<String> STEPS = List.of(
            "checking the nodes",
            "starting a trial",
            "waiting until all members reach",
            "confirming",
            "waiting until all members use",
            "checking the management");

    public static final String COMMAND = "quorate cluster readdress /share/addresses";

    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final List<String> USUAL = List.of("10.10.10.", "10.10.20.", "192.168.15.");
    private static final List<String> OTHER = List.of("10.20.10.", "10.20.20.", "192.168.25.");

    /** Prints what a node uses, after checking that it is settled. */
    private static final String STATE = """
            cmp /etc/corosync/corosync.conf /etc/pve/corosync.conf
            if grep -E 'readdress|mcastport' /etc/corosync/corosync.conf; then exit 1; fi
            pvecm status | grep -c 'Total votes: *3' >/dev/null
            [ "$(corosync-cfgtool -s | grep -cw connected)" = 4 ]
            corosync-cfgtool -s | sed -n 's/.*addr.*= //p'
            sed -n 's/ *ring._addr: //p' /etc/corosync/corosync.conf
            getent hosts n1 n2 n3 | cut -d' ' -f1
            grep -oP '"ip": "\\K[^"]*' /etc/pve/.members
            """;

    private final BiFunction<Integer, String, String> run;
    private final String managementDevice;

    /** The nodes that are in the other subnets. */
    private Set<Integer> moved = Set.of();

    /** @param run runs a script on a node and returns its output, or throws {@link AssertionError} */
    public Renumbering(BiFunction<Integer, String, String> run, String managementDevice) {
        this.run = run;
        this.managementDevice = managementDevice;
    }

    private static List<String> addresses(int node, Set<Integer> moved) {
        return (moved.contains(node) ? OTHER : USUAL)
                .stream().map(subnet -> subnet + node).toList();
    }

    /** Returns the management address that a node has now. */
    public String management(int node) {
        return addresses(node, moved).getLast();
    }

    /** Gives every machine its addresses in both sets of subnets. */
    public void addAddresses() {
        for (int node : NODES) {
            var _ = run.apply(
                    node, ip("replace", addresses(node, Set.of())) + ip("replace", addresses(node, Set.of(node))));
        }
    }

    /** Leaves a machine only its addresses in the other subnets. */
    public void removeUsualAddresses(int node) {
        var _ = run.apply(node, ip("delete", addresses(node, Set.of())));
    }

    private String ip(String verb, List<String> addresses) {
        return "ip address %1$s %2$s/24 dev eth1; ip address %1$s %3$s/24 dev eth2; ip address %1$s %4$s/24 dev %5$s\n"
                .formatted(verb, addresses.get(0), addresses.get(1), addresses.get(2), managementDevice);
    }

    /** Writes the file of {@link #COMMAND}, which puts exactly these nodes into the other subnets. */
    public void writeFile(Set<Integer> target) {
        var text = NODES.stream()
                .map(node -> "n" + node
                        + " link0=%s link1=%s management=%s\n"
                                .formatted(addresses(node, target).toArray()))
                .collect(Collectors.joining());
        var _ = run.apply(1, "printf '%s' '" + text + "' >/share/addresses");
    }

    /** Runs the command on n1, and waits for the result. */
    public void move(Set<Integer> target) {
        writeFile(target);
        var _ = run.apply(1, COMMAND);
        awaitState(target);
    }

    /**
     * Runs the command on n1, and causes a fault when it begins a step. All nodes must then come to the old or the new state on their own,
     * and to the new one when the command is repeated.
     *
     * @param fault a script for n1
     */
    public void moveInterrupted(Set<Integer> target, String step, String fault, Runnable repair) {
        writeFile(target);
        var output = run.apply(1, """
                { %s 2>&1 || true; } | while read -r line; do
                    echo "$line"
                    case $line in '%s'*) %s; echo 'caused the fault' ;; esac
                done""".formatted(COMMAND, step, fault));
        assertThat(output).contains("caused the fault");
        repair.run();
        Await.within(TIMEOUT, "all nodes have the old or the new addresses", () -> hasState(moved) || hasState(target));
        move(target);
    }

    /** Waits until every node uses the addresses, and its certificate has its management address. */
    public void awaitState(Set<Integer> target) {
        moved = target;
        Await.within(TIMEOUT, "the nodes " + target + " are in the other subnets", () -> hasState(target));
        for (int node : NODES) {
            Await.within(
                    TIMEOUT,
                    "the certificate of n" + node + " has its address",
                    () -> read(node, "openssl x509 -in /etc/pve/local/pve-ssl.pem -noout -checkip " + management(node))
                            .contains("does match"));
        }
    }

    private boolean hasState(Set<Integer> state) {
        var links = NODES.stream()
                .flatMap(node -> addresses(node, state).stream().limit(2))
                .toList();
        var management =
                NODES.stream().map(node -> addresses(node, state).getLast()).toList();
        return NODES.stream()
                .allMatch(node -> read(node, STATE)
                        .lines()
                        .toList()
                        .equals(Stream.of(addresses(node, state).subList(0, 2), links, management, management)
                                .flatMap(List::stream)
                                .toList()));
    }

    private String read(int node, String script) {
        try {
            return run.apply(node, script);
        } catch (AssertionError _) {
            return ""; // the node is starting, or is not settled
        }
    }
}
