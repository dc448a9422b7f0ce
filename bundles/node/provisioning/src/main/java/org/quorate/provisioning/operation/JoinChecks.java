package org.quorate.provisioning.operation;

import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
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
import org.quorate.provisioning.Outcome;
import org.quorate.provisioning.Progress;
import org.quorate.provisioning.ProvisioningException;
import org.quorate.provisioning.guests.ImportPlan;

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
    private final List<String> obstacles = new ArrayList<>();
    private final List<String> changes = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();
    private boolean linksDiffer;

    JoinChecks(String node, LinkProbe probe) {
        this.probe = probe;
        this.node = node;
    }

    /** Records a reason not to join that {@code --force} overrides. */
    void problem(String text) {
        problems.add(text);
    }

    /** Records a reason not to join that {@code --force} does not override. */
    void obstacle(String text) {
        obstacles.add(text);
    }

    /** Records what the node brings along. */
    void guests(ImportPlan plan) {
        changes.addAll(plan.changes());
        warnings.addAll(plan.warnings());
        problems.addAll(plan.risks());
        obstacles.addAll(plan.obstacles());
    }

    /** Reports the warnings, and fails if there are obstacles, or problems in a join that is not forced. */
    void decide(boolean force, Progress progress) throws ProvisioningException {
        (force ? Stream.concat(warnings.stream(), problems.stream()) : warnings.stream())
                .distinct()
                .forEach(progress::warning);
        if (force) {
            problems.clear();
        }
        if (!problems.isEmpty() || !obstacles.isEmpty()) {
            // The member refuses different links even with --force, so the flag is not suggested for them.
            boolean forcible = !linksDiffer && obstacles.isEmpty();
            problems.add("nothing was changed" + (forcible ? "; with --force the join is attempted anyway" : ""));
            throw new ProvisioningException(ProvisioningException.ENVIRONMENT, lines());
        }
    }

    /** Decides, and lists the changes in the outcome or before the reasons of the failure. */
    Outcome preview(boolean force, String host, Progress progress) throws ProvisioningException {
        var all = new ArrayList<>(List.of(
                "add " + node + " to the cluster of " + host,
                "replace the cluster file system of " + node + ", and keep the old one as a backup"));
        all.addAll(changes);
        var lines = new ArrayList<>(List.of("The join would:"));
        all.forEach(change -> lines.add("  " + change));
        try {
            decide(force, progress);
        } catch (ProvisioningException e) {
            lines.addAll(e.lines());
            throw new ProvisioningException(e.exitCode(), lines);
        }
        lines.add(node + " can join. Nothing was changed.");
        return new Outcome(String.join("\n", lines), Map.of("node", node, "changed", false, "changes", all));
    }

    /** Combines a fatal error with the problems found so far. */
    ProvisioningException with(ProvisioningException reason) {
        problems.addAll(reason.lines());
        return new ProvisioningException(reason.exitCode(), lines());
    }

    private List<String> lines() {
        return Stream.concat(obstacles.stream(), problems.stream())
                .distinct()
                .map(line -> JoinOperation.COMMAND + ": " + line)
                .toList();
    }

    /** Checks that the node's name resolves to an address of this machine, through which Proxmox VE reaches the host. */
    void hostName() {
        var system = LinkAddresses.system();
        try {
            system.requireLocal("the host name", system.resolve("the host name", node, warnings::add));
        } catch (ProvisioningException e) {
            problems.addAll(e.lines());
        }
    }

    /** Checks the links, and returns the address of each. A name that does not resolve is returned unchanged. */
    SortedMap<Integer, String> links(SortedMap<Integer, Link> links) {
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
