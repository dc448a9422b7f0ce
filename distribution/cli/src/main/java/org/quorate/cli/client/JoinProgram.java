package org.quorate.cli.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.json.JsonObject;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.quorate.access.Invitation;
import org.quorate.input.LimitedInput;
import org.quorate.launcher.Arguments;
import org.quorate.launcher.ConfigurationCheck;
import org.quorate.launcher.Reason;
import org.quorate.launcher.StartException;
import org.quorate.launcher.home.JoinHome;
import org.quorate.launcher.home.LeaveHome;

/**
 * {@code pvecm add HOST}: asks a node of a cluster to take this machine in, and writes what it answers into a home that has no cluster yet. A
 * node that runs there goes on as a member. Nothing is changed on either side if something stands in the way; who breaks off later is taken
 * back by the cluster, which expects nobody for long who has not said that he has his files.
 */
final class JoinProgram {
    static final String COMMAND = "pvecm add";
    private static final Pattern HOST =
            Pattern.compile("(\\[[0-9A-Fa-f:.]+]|[A-Za-z0-9][A-Za-z0-9.-]*)(?::([0-9]{1,5}))?");
    private static final String USUAL_PORT = "8006";
    private static final String FORCE = "--force";
    private static final String USE_SSH = "--use_ssh";
    private static final int LAST_PORT = 0xFFFF;
    private static final int MOST_ID = 0xFFFF;
    private static final int MOST_VOTES = 0xFFFF;

    private final Arguments arguments;
    private final String host;
    private final String port;
    private final Path home;
    private final Optional<LoneNode> running;
    private final String name;

    private JoinProgram(List<String> words) throws StartException {
        arguments = Arguments.parse(
                COMMAND,
                words,
                LinkOptions.and("--home", NodeName.OPTION, "--nodeid", "--votes", "--token", "--fingerprint"),
                Set.of(FORCE, USE_SSH, Outcome.JSON));
        var place = HOST.matcher(arguments.rest().size() == 2 ? arguments.rest().getLast() : "");
        if (!place.matches() || place.group(2) != null && Integer.parseInt(place.group(2)) > LAST_PORT) {
            throw StartException.usage(COMMAND + ": give one HOST or HOST:PORT, a node of the cluster");
        }
        host = place.group(1);
        port = place.group(2) == null ? USUAL_PORT : place.group(2);
        home = NodeSocket.home("pvecm", arguments.value("--home"));
        new LeaveHome(home).refuseIfUnfinished(COMMAND);
        running = LoneNode.in(home, COMMAND, arguments);
        name = running.isPresent() ? running.get().name() : NodeName.of(COMMAND, arguments);
    }

    static int run(List<String> words) throws StartException {
        var program = new JoinProgram(words);
        program.join();
        return 0;
    }

    private void join() throws StartException {
        var links = LinkOptions.of(COMMAND, arguments);
        var parameters = parameters(links);
        var checks = new JoinChecks(name);
        checks.machine(home, links);
        var cluster = enter(checks);
        checks.cluster(cluster, parameters);
        checks.decide(arguments.has(FORCE));
        var node = "cluster/config/nodes/" + name;
        var files = cluster.call("POST", node, parameters);
        try {
            keep(cluster, files);
            if (running.isEmpty()) {
                var latest = cluster.tryCall("PUT", node, Map.of());
                if (latest.isPresent()) { // Proxmox VE's nodes wait for nobody
                    keep(cluster, latest.get());
                }
            }
        } catch (StartException e) {
            giveUp(cluster, node);
            throw e;
        }
        var facts = Map.<String, Object>of("node", name, "home", home.toString());
        if (running.isPresent()) {
            enter(running.get(), cluster, node);
            new Outcome(name + " is a member of the cluster of " + host + ".", facts).print(arguments);
        } else {
            new JoinHome(home).settle();
            var text = name + " belongs to the cluster of " + host + ", with the files in " + home.resolve("etc")
                    + ".\nStart it with 'quorate node --home " + home + " --name " + name
                    + "'; it has its votes when it is there.";
            new Outcome(text, facts).print(arguments);
        }
    }

    private void keep(ClusterApi cluster, JsonObject files) throws StartException {
        var configuration = cluster.text(files, "corosync_conf");
        if (running.isPresent()) {
            ConfigurationCheck.usable(configuration, name);
        }
        try {
            new JoinHome(home).keep(configuration, files.getString("corosync_authkey", ""));
        } catch (IOException e) {
            throw StartException.environment(COMMAND + ": " + home + ": " + Reason.of(e));
        }
    }

    /** If the node goes on as before, the cluster need not wait until the end. */
    private void enter(LoneNode lone, ClusterApi cluster, String node) throws StartException {
        try {
            lone.enter(COMMAND);
        } catch (StartException e) {
            if (!new JoinHome(home).hasCluster()) {
                giveUp(cluster, node);
            }
            throw e;
        }
    }

    /**
     * Both sides are as they were. What cannot be taken back now is over after some minutes by itself: the cluster waits no longer, and a node
     * that runs here goes back to its former files.
     */
    private void giveUp(ClusterApi cluster, String node) {
        try {
            new JoinHome(home).forget();
            cluster.call("DELETE", node, Map.of());
        } catch (IOException | StartException e) {
            // what went wrong before is told
        }
    }

    // ---- who is asked, and for what

    /** Who is not let in is told all that was found until then. */
    private ClusterApi enter(JoinChecks checks) throws StartException {
        try {
            var invited = arguments.has(USE_SSH)
                    ? Invited.bySsh(host)
                    : new Invited(host + ":" + port, arguments.value("--fingerprint"), arguments.value("--token"));
            var cluster = new ClusterApi(invited.address(), fingerprint(invited));
            if (invited.token().isPresent()) {
                cluster.useToken(invited.token().get());
            } else {
                cluster.login("root@pam", password());
            }
            return cluster;
        } catch (StartException e) {
            throw checks.with(e);
        }
    }

    /** A person can say that the one that is there is right. */
    private static Optional<String> fingerprint(Invited invited) {
        var console = System.console();
        if (invited.fingerprint().isPresent() || console == null || !console.isTerminal()) {
            return invited.fingerprint();
        }
        return ClusterApi.fingerprint(invited.address())
                .filter(found -> "yes"
                        .equals(console.readLine(
                                "%s shows a certificate with the fingerprint%n%s%nIs it that of the cluster? (yes/no) ",
                                invited.address(), found)));
    }

    private Map<String, String> parameters(SortedMap<Integer, LinkOptions.Link> links) throws StartException {
        var parameters = new TreeMap<String, String>();
        links.forEach((number, link) -> parameters.put("link" + number, link.address()));
        int id = arguments.number("--nodeid", 0, 1, MOST_ID);
        if (id > 0) {
            parameters.put("nodeid", Integer.toString(id));
        }
        parameters.put("apiversion", Integer.toString(Invitation.API_VERSION));
        if (arguments.has(FORCE)) {
            parameters.put("force", "1");
        }
        parameters.put("votes", Integer.toString(arguments.number("--votes", 1, 0, MOST_VOTES)));
        return parameters;
    }

    private String password() throws StartException {
        var console = System.console();
        if (console != null && console.isTerminal()) {
            return new String(console.readPassword("Password of root@pam on %s: ", host));
        }
        try {
            var line = new BufferedReader(new InputStreamReader(new LimitedInput(System.in), UTF_8)).readLine();
            return line == null ? "" : line;
        } catch (IOException e) {
            throw StartException.environment("the password cannot be read: " + Reason.of(e));
        }
    }
}
