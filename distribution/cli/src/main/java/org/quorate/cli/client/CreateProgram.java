package org.quorate.cli.client;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.quorate.launcher.Arguments;
import org.quorate.launcher.ConfigurationCheck;
import org.quorate.launcher.StartException;
import org.quorate.launcher.home.NewCluster;

/**
 * {@code pvecm create NAME}: the files of a cluster of one node, in a home that has none. A node that runs there goes on as its member; what is
 * in the tree stays.
 */
final class CreateProgram {
    private static final String COMMAND = "pvecm create";

    /** A name ends up in many places, and host names have the same rule. */
    private static final Pattern NAME = Pattern.compile("[a-zA-Z0-9]([a-zA-Z0-9-]{0,13}[a-zA-Z0-9])?");

    private static final int MOST_ID = 0xFFFF;
    private static final int MOST_VOTES = 0xFFFF;

    private static final int MOST_COEFFICIENT = 100_000;

    private CreateProgram() {}

    static int run(List<String> words) throws StartException {
        var valued =
                LinkOptions.and("--home", NodeName.OPTION, "--nodeid", "--votes", "--token-coefficient", "--link_mode");
        var arguments = Arguments.parse(COMMAND, words, valued, Set.of(Outcome.JSON));
        if (arguments.rest().size() != 2) {
            throw StartException.usage(COMMAND + ": give one name, that of the cluster");
        }
        var cluster = arguments.rest().getLast();
        if (!NAME.matcher(cluster).matches()) {
            throw StartException.usage(
                    COMMAND + ": found " + cluster + ", must be at most 15 letters, digits and inner hyphens");
        }
        var home = NodeSocket.home("pvecm", arguments.value("--home"));
        NewCluster.check(COMMAND, home);
        var running = LoneNode.in(home, COMMAND, arguments);
        var name = running.isPresent() ? running.get().name() : NodeName.of(COMMAND, arguments);
        var files = cluster(cluster, name, arguments);
        if (running.isPresent()) {
            ConfigurationCheck.usable(files.text(), name);
        }
        files.write(COMMAND, home);
        var text = "Cluster " + cluster + " has one node, " + name + ", with the files " + NewCluster.file(home)
                + " and " + NewCluster.key(home) + ".\n";
        if (running.isPresent()) {
            running.get().enter(COMMAND);
            text += "'pvecm token' shows how other machines join it.";
        } else {
            text += "Start it with 'quorate node --home " + home + " --name " + name
                    + " --rest 8006'; then 'pvecm token' shows how other machines join it.";
        }
        new Outcome(text, NewCluster.facts(cluster, home)).print(arguments);
        return 0;
    }

    private static NewCluster cluster(String cluster, String name, Arguments arguments) throws StartException {
        var links = LinkOptions.of(COMMAND, arguments);
        for (var link : links.entrySet()) {
            try {
                LinkOptions.own(link.getKey(), link.getValue());
            } catch (StartException e) {
                throw StartException.usage(COMMAND + ": " + e.getMessage());
            }
        }
        var node = new ArrayList<String>();
        node.add("name: " + name);
        node.add("nodeid: " + arguments.number("--nodeid", 1, 1, MOST_ID));
        node.add("quorum_votes: " + arguments.number("--votes", 1, 1, MOST_VOTES));
        links.forEach((number, link) -> node.add("ring" + number + "_addr: " + link.address()));
        var totem = new ArrayList<String>();
        links.forEach((number, link) -> {
            totem.add("interface {");
            if (link.priority() > 0) {
                totem.add("  knet_link_priority: " + link.priority());
            }
            totem.addAll(List.of("  linknumber: " + number, "}"));
        });
        int coefficient = arguments.number("--token-coefficient", NewCluster.TOKEN_COEFFICIENT, 0, MOST_COEFFICIENT);
        totem.add("token_coefficient: " + coefficient);
        totem.add("link_mode: " + arguments.value("--link_mode").orElse("passive"));
        return new NewCluster(cluster, 1, List.of(node), List.of(), totem);
    }
}
