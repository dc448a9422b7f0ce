package org.quorate.provisioning.operation;

import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.input.IoErrors;
import org.quorate.provisioning.Link;
import org.quorate.provisioning.Progress;
import org.quorate.provisioning.ProvisioningException;
import org.quorate.provisioning.home.JoinTransaction;

/** Collects the obstacles to joining: on this machine, in the cluster, and in the network between them. */
final class JoinChecks {
    /** Tickets, tokens and certificates expire, so the clocks must agree. */
    private static final long MAX_CLOCK_SKEW_MILLIS = 10_000;

    private static final int SECOND = 1000;

    /** A member reports this for the new node if it lacks a link, and for all other nodes if it has an extra one. */
    private static final Pattern MISSING_LINK = Pattern.compile("\\.ring([0-9])_addr: is missing");

    private static final Pattern FILE_POSITION = Pattern.compile("corosync\\.conf:[0-9]+: ");

    private final String node;
    private final LinkProbe probe;
    private final SortedMap<Integer, InetAddress> addresses = new TreeMap<>();
    private final List<String> problems = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();
    private boolean linksDiffer;

    JoinChecks(String node, LinkProbe probe) {
        this.probe = probe;
        this.node = node;
    }

    /** Reports the warnings, and fails if there are problems and the join is not forced. */
    void decide(boolean force, Progress progress) throws ProvisioningException {
        (force ? Stream.concat(warnings.stream(), problems.stream()) : warnings.stream())
                .distinct()
                .forEach(progress::warning);
        if (!force && !problems.isEmpty()) {
            // The member refuses different links even with --force, so the flag is not suggested for them.
            problems.add("nothing was changed" + (linksDiffer ? "" : "; with --force the join is attempted anyway"));
            throw new ProvisioningException(ProvisioningException.ENVIRONMENT, lines());
        }
    }

    /** Combines a fatal error with the problems found so far. */
    ProvisioningException with(ProvisioningException reason) {
        problems.addAll(reason.lines());
        return new ProvisioningException(reason.exitCode(), lines());
    }

    private List<String> lines() {
        return problems.stream()
                .distinct()
                .map(line -> JoinOperation.COMMAND + ": " + line)
                .toList();
    }

    /** Checks this machine, and returns the address of each link. A name that does not resolve is returned unchanged. */
    SortedMap<Integer, String> machine(Path home, SortedMap<Integer, Link> links) throws ProvisioningException {
        problems.addAll(new JoinTransaction(home).problems());
        var system = LinkAddresses.system();
        var resolved = new TreeMap<Integer, String>();
        links.forEach((number, link) -> {
            if (link.priority() > 0) {
                warnings.add("--link" + number
                        + ": the priority of a link is the same for all nodes, and is not changed; change"
                        + " knet_link_priority in corosync.conf");
            }
            var address = link.address();
            try {
                address = system.resolveForCluster("--link" + number, address, warnings::add);
                var literal = system.resolve("--link" + number, address, warnings::add);
                addresses.put(number, system.requireLocal("--link" + number, literal));
            } catch (ProvisioningException e) {
                problems.addAll(e.lines());
            }
            resolved.put(number, address);
        });
        return resolved;
    }

    /** Asks a member to check the request. Proxmox VE has no such endpoint, and refuses only the join itself. */
    void cluster(ClusterApi cluster, Map<String, String> parameters) throws ProvisioningException {
        long sent = System.currentTimeMillis();
        Optional<JsonObject> found;
        try {
            found = cluster.tryCall("POST", "cluster/config/nodes/" + node + "/check", parameters);
        } catch (ProvisioningException e) {
            throw with(e);
        }
        if (found.isEmpty()) {
            return;
        }
        var response = found.get();
        long now = sent + (System.currentTimeMillis() - sent) / 2;
        for (var line : response.getJsonArray("problems").getValuesAs(JsonString.class)) {
            memberProblem(response.getString("name"), line.getString(), parameters.keySet());
        }
        long ahead = now - response.getJsonNumber("time").longValue();
        if (Math.abs(ahead) > MAX_CLOCK_SKEW_MILLIS) {
            problems.add("the clock of this machine is " + Math.abs(ahead) / SECOND + " s "
                    + (ahead > 0 ? "ahead of" : "behind") + " that of " + response.getString("name")
                    + "; synchronize both with a time server (chrony, systemd-timesyncd)");
        }
        network(response);
    }

    /** Records a problem that a member found in its own {@code corosync.conf}, in terms of this command where possible. */
    void memberProblem(String member, String problem, Set<String> parameters) {
        var missing = MISSING_LINK.matcher(problem);
        if (missing.find()) {
            linksDiffer = true;
            var link = missing.group(1);
            problems.add(
                    parameters.contains("link" + link)
                            ? "the cluster has no link " + link + "; give only the links of the cluster, without --link"
                                    + link
                            : "the cluster uses link " + link + "; give this node's address on that link with --link"
                                    + link + " ADDRESS");
        } else {
            problems.add(FILE_POSITION.matcher(problem).find() ? "on " + member + ": " + problem : problem);
        }
    }

    private void network(JsonObject response) throws ProvisioningException {
        if (!response.containsKey("places")) {
            warnings.add("the network is not measured: "
                    + response.getString("unmeasured", "that node does not support it"));
            return;
        }
        var places = new TreeMap<Integer, InetSocketAddress>();
        response.getJsonObject("places").forEach((link, place) -> {
            var parts = ((JsonString) place).getString().split(" ");
            places.put(Integer.valueOf(link), new InetSocketAddress(parts[0], Integer.parseInt(parts[1])));
        });
        try {
            for (var finding : probe.measure(node, response.getString("code"), addresses, places)) {
                (finding.failed() ? problems : warnings).add(finding.toString());
            }
        } catch (IOException e) {
            warnings.add("the network is not measured: " + IoErrors.describe(e));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw with(ProvisioningException.environment("interrupted; nothing was changed"));
        }
    }
}
