package org.quorate.cli.client;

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
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.quorate.cli.client.LinkOptions.Link;
import org.quorate.cli.netcheck.LinkCheck;
import org.quorate.launcher.Reason;
import org.quorate.launcher.StartException;
import org.quorate.launcher.home.JoinHome;

/** All that stands in the way of joining: on this machine, in the cluster, and between them. */
final class JoinChecks {
    /** Tickets, tokens and certificates have an end. */
    private static final long MOST_CLOCK_MILLIS = 10_000;

    private static final int SECOND = 1000;

    private final String node;
    private final SortedMap<Integer, InetAddress> addresses = new TreeMap<>();
    private final List<String> problems = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();

    JoinChecks(String node) {
        this.node = node;
    }

    /** Goes on if nothing is in the way, or whoever asks wants it in spite of all. */
    void decide(boolean force) throws StartException {
        (force ? Stream.concat(warnings.stream(), problems.stream()) : warnings.stream())
                .distinct()
                .forEach(line -> System.err.println(JoinProgram.COMMAND + ": warning: " + line));
        if (!force && !problems.isEmpty()) {
            problems.add("nothing was changed; with --force it is tried in spite of that");
            throw new StartException(StartException.ENVIRONMENT, lines());
        }
    }

    /** The cluster did not even say what is in the way there. */
    StartException with(StartException reason) {
        problems.addAll(reason.lines());
        return new StartException(reason.exitCode(), lines());
    }

    private List<String> lines() {
        return problems.stream().map(line -> JoinProgram.COMMAND + ": " + line).toList();
    }

    void machine(Path home, SortedMap<Integer, Link> links) throws StartException {
        problems.addAll(new JoinHome(home).problems());
        links.forEach((number, link) -> {
            if (link.priority() > 0) {
                warnings.add("--link" + number
                        + ": the priority of a link is the same for all nodes, and stays as it is; change"
                        + " knet_link_priority in corosync.conf");
            }
            try {
                addresses.put(number, LinkOptions.own(number, link));
            } catch (StartException e) {
                problems.addAll(e.lines());
            }
        });
    }

    /** Asks a node of the cluster. One of Proxmox VE only says no when it is asked to take this machine in. */
    void cluster(ClusterApi cluster, Map<String, String> parameters) throws StartException {
        long asked = System.currentTimeMillis();
        Optional<JsonObject> found;
        try {
            found = cluster.tryCall("POST", "cluster/config/nodes/" + node + "/check", parameters);
        } catch (StartException e) {
            throw with(e);
        }
        if (found.isEmpty()) {
            return;
        }
        var answer = found.get();
        long now = asked + (System.currentTimeMillis() - asked) / 2;
        answer.getJsonArray("problems").getValuesAs(JsonString.class).forEach(line -> problems.add(line.getString()));
        long ahead = now - answer.getJsonNumber("time").longValue();
        if (Math.abs(ahead) > MOST_CLOCK_MILLIS) {
            problems.add("the clock of this machine is " + Math.abs(ahead) / SECOND + " s "
                    + (ahead > 0 ? "ahead of" : "behind") + " that of " + answer.getString("name")
                    + "; let both follow a time server (chrony, systemd-timesyncd)");
        }
        network(answer);
    }

    private void network(JsonObject answer) throws StartException {
        if (!answer.containsKey("places")) {
            warnings.add("the network is not measured: " + answer.getString("unmeasured", "that node cannot do it"));
            return;
        }
        var places = new TreeMap<Integer, InetSocketAddress>();
        answer.getJsonObject("places").forEach((link, place) -> {
            var words = ((JsonString) place).getString().split(" ");
            places.put(Integer.valueOf(link), new InetSocketAddress(words[0], Integer.parseInt(words[1])));
        });
        try {
            for (var finding : LinkCheck.findings(node, answer.getString("code"), addresses, places)) {
                (finding.failed() ? problems : warnings).add(finding.toString());
            }
        } catch (IOException e) {
            warnings.add("the network is not measured: " + Reason.of(e));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw with(StartException.environment("interrupted; nothing was changed"));
        }
    }
}
