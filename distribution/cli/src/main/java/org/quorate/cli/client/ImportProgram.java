package org.quorate.cli.client;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import org.quorate.cli.cman.Conversion;
import org.quorate.cli.cman.Installation;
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
        description =
                "Converts nodes, links, timers, fence devices and HA services, and lists what it cannot convert. The home directory must not belong to a cluster yet.")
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
        ProxmoxHome.refuse(home, "convert the file in another home, with --home");
        ClusterFiles.check(COMMAND, home);
        var conversion = Conversion.of(COMMAND, Path.of(file).toAbsolutePath());
        var installation = Installation.of(COMMAND, conversion, home);
        var cluster = conversion.cluster();
        var text = new StringBuilder(
                "Cluster " + cluster.name() + " has " + cluster.nodes().size() + " nodes, with the files "
                        + ClusterFiles.file(home) + " and " + ClusterFiles.key(home) + ".\n"
                        + "Copy both files to each node, then start the node with 'quorate node --home DIR'.");
        var facts = new TreeMap<>(ClusterFiles.facts(cluster.name(), home));
        var warnings = new ArrayList<>(conversion.warnings());
        var paths = List.copyOf(conversion.files().keySet());
        installation.copy().ifPresent(copy -> {
            var command = "'quorate import --home " + home + " " + copy + "'";
            facts.put("copy", copy.toString());
            text.append("\nConverted for the cluster file system: ").append(String.join(", ", paths));
            if (installation.pending()) {
                warnings.add(
                        "fencing and HA are not configured yet, because a node runs in this home. Restart it, and run "
                                + command + " when the cluster is quorate");
            } else {
                text.append(
                                "\nStart this node first. If another node's database replaces these files, restore them with ")
                        .append(command)
                        .append('.');
            }
            if (paths.contains("ha/fence.cfg")) {
                text.append("\nInstall fence-agents on each node, and test the devices with 'quorate fence check'.");
            }
        });
        conversion
                .omissions()
                .forEach(omission -> text.append("\nNot converted: ").append(omission));
        warnings.forEach(warning -> text.append("\nWarning: ").append(warning));
        facts.put("converted", paths);
        facts.put("pending", installation.pending());
        facts.put("left", conversion.omissions());
        facts.put("warnings", warnings);
        new Outcome(text.toString(), facts).print(common.json());
    }
}
