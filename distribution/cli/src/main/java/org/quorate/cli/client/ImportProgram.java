package org.quorate.cli.client;

import java.nio.file.Path;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import org.quorate.launcher.ProvisioningBridge;
import org.quorate.launcher.StartException;
import org.quorate.provisioning.ProvisioningException;
import org.quorate.provisioning.home.ClusterFiles;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code pvecm import}. */
@Command(
        header = "Convert the cluster.conf of cman into a new cluster configuration.",
        description = "The home directory must not belong to a cluster yet.")
final class ImportProgram implements Callable<Integer> {
    private static final String COMMAND = "pvecm import";

    @Mixin
    private final PvecmOptions common = new PvecmOptions();

    @Parameters(index = "0", paramLabel = "FILE", description = "The cluster.conf of cman.")
    private String file = "";

    @Override
    public Integer call() throws StartException {
        try {
            convert(common.home());
            return 0;
        } catch (ProvisioningException e) {
            throw ProvisioningBridge.translate(e);
        }
    }

    private void convert(Path home) throws StartException, ProvisioningException {
        ClusterFiles.check(COMMAND, home);
        var old = CmanFile.read(COMMAND, Path.of(file).toAbsolutePath());
        var cluster = old.converted();
        cluster.write(COMMAND, home);
        var text = new StringBuilder(
                "Cluster " + cluster.name() + " has " + cluster.nodes().size() + " nodes, with the files "
                        + ClusterFiles.file(home) + " and " + ClusterFiles.key(home) + ".\n"
                        + "Copy both files to each node, then start the node with 'quorate node --home DIR'.");
        old.left().forEach(what -> text.append("\nNot converted: ").append(what));
        var facts = new TreeMap<>(ClusterFiles.facts(cluster.name(), home));
        facts.put("left", old.left());
        new Outcome(text.toString(), facts).print(common.json());
    }
}
