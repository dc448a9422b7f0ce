package org.quorate.provisioning.operation;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.quorate.provisioning.CreateRequest;
import org.quorate.provisioning.Link;
import org.quorate.provisioning.Outcome;
import org.quorate.provisioning.Progress;
import org.quorate.provisioning.ProvisioningException;
import org.quorate.provisioning.home.ClusterFiles;

/** Writes the files of a one-node cluster. A running node restarts as its member and keeps its cluster file system. */
final class CreateOperation {
    private static final String COMMAND = "pvecm create";

    /** Cluster names follow the rule for host names. */
    private static final Pattern NAME = Pattern.compile("[a-zA-Z0-9]([a-zA-Z0-9-]{0,13}[a-zA-Z0-9])?");

    private CreateOperation() {}

    static Outcome run(LocalNode local, CreateRequest request, Progress progress) throws ProvisioningException {
        var cluster = request.cluster();
        if (!NAME.matcher(cluster).matches()) {
            throw ProvisioningException.usage(
                    COMMAND + ": found " + cluster + ", must be at most 15 letters, digits and inner hyphens");
        }
        var home = local.home();
        ClusterFiles.check(COMMAND, home);
        var running = StandaloneNode.find(local, COMMAND, request.node().name());
        var name = running.isPresent() ? running.get().name() : NodeSpecs.name(COMMAND, request.node());
        var files = files(request, name, progress);
        if (running.isPresent()) {
            local.checkConfiguration(files.text(), name);
        }
        boolean hadApi = running.isPresent() && running.get().hasApi();
        files.write(COMMAND, home);
        var text = "Cluster " + cluster + " has one node, " + name + ", with the files " + ClusterFiles.file(home)
                + " and " + ClusterFiles.key(home) + ".\n";
        if (running.isPresent()) {
            progress.step("Restarting the node as a cluster member");
            running.get().restartAsMember(COMMAND);
            if (hadApi && !running.get().awaitApi(COMMAND)) {
                progress.warning(
                        "the REST API has not started again, so no node can join yet; see " + home.resolve("log"));
            }
            text += "'pvecm token' shows how other machines join it.";
        } else {
            text += "Start it with 'quorate node --home " + home + " --name " + name
                    + " --rest 8006'; then 'pvecm token' shows how other machines join it.";
        }
        return new Outcome(text, ClusterFiles.facts(cluster, home));
    }

    private static ClusterFiles files(CreateRequest request, String name, Progress progress)
            throws ProvisioningException {
        NodeSpecs.checkNumbers(COMMAND, request.node(), 1);
        NodeSpecs.checkRange(
                COMMAND, "--token-coefficient", request.tokenCoefficient(), 0, CreateRequest.MAX_TOKEN_COEFFICIENT);
        var links = NodeSpecs.links(COMMAND, request.node());
        var addresses = LinkAddresses.system();
        for (var link : links.entrySet()) {
            var option = "--link" + link.getKey();
            try {
                var address = addresses.resolve(option, link.getValue().address(), progress::warning);
                addresses.requireLocal(option, address);
                link.setValue(new Link(address, link.getValue().priority()));
            } catch (ProvisioningException e) {
                throw ProvisioningException.usage(COMMAND + ": " + e.getMessage());
            }
        }
        var node = new ArrayList<String>();
        node.add("name: " + name);
        node.add("nodeid: " + request.node().id().orElse(1));
        node.add("quorum_votes: " + request.node().votes());
        links.forEach((number, link) -> node.add("ring" + number + "_addr: " + link.address()));
        var totem = new ArrayList<String>();
        links.forEach((number, link) -> {
            totem.add("interface {");
            if (link.priority() > 0) {
                totem.add("  knet_link_priority: " + link.priority());
            }
            totem.addAll(List.of("  linknumber: " + number, "}"));
        });
        totem.add("token_coefficient: " + request.tokenCoefficient());
        totem.add("link_mode: " + request.linkMode());
        return new ClusterFiles(request.cluster(), 1, List.of(node), List.of(), totem);
    }
}
