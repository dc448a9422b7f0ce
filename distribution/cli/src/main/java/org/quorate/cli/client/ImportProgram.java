package org.quorate.cli.client;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import org.quorate.launcher.Arguments;
import org.quorate.launcher.ProvisioningBridge;
import org.quorate.launcher.StartException;
import org.quorate.provisioning.ProvisioningException;
import org.quorate.provisioning.home.ClusterFiles;

/** {@code pvecm import cluster.conf}: the files of a cluster that was one of cman, in a home that has none. */
final class ImportProgram {
    private static final String COMMAND = "pvecm import";

    private ImportProgram() {}

    static int run(List<String> words) throws StartException {
        var arguments = Arguments.parse(COMMAND, words, Set.of("--home"), Set.of(Outcome.JSON));
        if (arguments.rest().size() != 2) {
            throw StartException.usage(COMMAND + ": give one file, the cluster.conf of cman");
        }
        var home = NodeSocket.home("pvecm", arguments.value("--home"));
        try {
            ClusterFiles.check(COMMAND, home);
        } catch (ProvisioningException e) {
            throw ProvisioningBridge.translate(e);
        }
        var old = CmanFile.read(COMMAND, Path.of(arguments.rest().getLast()).toAbsolutePath());
        var cluster = old.converted();
        try {
            cluster.write(COMMAND, home);
        } catch (ProvisioningException e) {
            throw ProvisioningBridge.translate(e);
        }
        var text = new StringBuilder(
                "Cluster " + cluster.name() + " has " + cluster.nodes().size() + " nodes, with the files "
                        + ClusterFiles.file(home) + " and " + ClusterFiles.key(home) + ".\n"
                        + "Copy both to each node, and start it there with 'quorate node --home DIR'.");
        old.left().forEach(what -> text.append("\nNot taken over: ").append(what));
        var facts = new TreeMap<>(ClusterFiles.facts(cluster.name(), home));
        facts.put("left", old.left());
        new Outcome(text.toString(), facts).print(arguments);
        return 0;
    }
}
