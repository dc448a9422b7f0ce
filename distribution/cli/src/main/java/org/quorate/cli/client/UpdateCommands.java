package org.quorate.cli.client;

import org.jspecify.annotations.Nullable;
import org.quorate.launcher.StartException;
import org.quorate.provisioning.Link;
import org.quorate.provisioning.ProvisioningException;
import org.quorate.provisioning.operation.LinkAddresses;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code pvecm} commands that ask a member to change the cluster. */
final class UpdateCommands {
    private UpdateCommands() {}

    /** A command that can endanger the quorum. */
    abstract static class Guarded extends RemoteCommand {
        @Option(names = "--yes", description = "Do not ask for confirmation at a terminal.")
        private boolean yes;

        @Override
        final boolean asksFirst() {
            return !yes;
        }
    }

    @Command(
            header = "Set the expected votes of this partition.",
            description =
                    "The value applies until more votes are present or the nodes restart. At a terminal, the command asks first if the quorum device votes for another partition.")
    static final class Expected extends Guarded {
        @Parameters(index = "0", paramLabel = "VOTES", description = "The number of votes to expect.")
        private String votes = "";

        @Override
        ShellCommand shellCommand() throws StartException {
            if (!votes.matches("[1-9][0-9]{0,8}")) {
                throw StartException.usage(
                        "pvecm expected: found " + votes + ", must be a number of votes, at least 1");
            }
            return new ShellCommand("expected").argument(votes);
        }
    }

    @Command(
            header = "Create a join token for one new node.",
            description = "Also prints the command to run on the new node.")
    static final class Token extends RemoteCommand {
        @Option(names = "--minutes", paramLabel = "N", description = "Time until the token expires. Default: 60.")
        private @Nullable String minutes;

        @Override
        ShellCommand shellCommand() throws StartException {
            return new ShellCommand("token").option("--minutes", minutes);
        }
    }

    @Command(
            header = "Add a node to the cluster configuration.",
            description =
                    "Use this if you copy the configuration and key to the node yourself; otherwise run 'pvecm add' there.")
    static final class AddNode extends RemoteCommand {
        @Parameters(index = "0", paramLabel = "NODE", description = "Name of the new node.")
        private String node = "";

        @Option(names = "--link0", paramLabel = "ADDR", description = "Address of the node on link 0.")
        private @Nullable String link0;

        @Option(names = "--link1", paramLabel = "ADDR", description = "Address of the node on link 1.")
        private @Nullable String link1;

        @Option(names = "--link2", paramLabel = "ADDR", description = "Address of the node on link 2.")
        private @Nullable String link2;

        @Option(names = "--link3", paramLabel = "ADDR", description = "Address of the node on link 3.")
        private @Nullable String link3;

        @Option(names = "--link4", paramLabel = "ADDR", description = "Address of the node on link 4.")
        private @Nullable String link4;

        @Option(names = "--link5", paramLabel = "ADDR", description = "Address of the node on link 5.")
        private @Nullable String link5;

        @Option(names = "--link6", paramLabel = "ADDR", description = "Address of the node on link 6.")
        private @Nullable String link6;

        @Option(names = "--link7", paramLabel = "ADDR", description = "Address of the node on link 7.")
        private @Nullable String link7;

        @Option(names = "--nodeid", paramLabel = "N", description = "Node ID. Default: the lowest free ID.")
        private @Nullable String nodeId;

        @Option(names = "--votes", paramLabel = "N", description = "Votes of the node. Default: 1.")
        private @Nullable String votes;

        @Option(names = "--new_node_ip", paramLabel = "ADDR", description = "Address of the node if no link is given.")
        private @Nullable String address;

        @Option(
                names = "--apiversion",
                paramLabel = "N",
                description = "Join API version of the node, as printed by 'pvecm apiver'.")
        private @Nullable String apiVersion;

        @Option(names = "--force", description = "Proceed even if an existing entry conflicts.")
        private boolean force;

        @Override
        ShellCommand shellCommand() throws StartException {
            return new ShellCommand("addnode")
                    .option("--link0", resolved("--link0", link0))
                    .option("--link1", resolved("--link1", link1))
                    .option("--link2", resolved("--link2", link2))
                    .option("--link3", resolved("--link3", link3))
                    .option("--link4", resolved("--link4", link4))
                    .option("--link5", resolved("--link5", link5))
                    .option("--link6", resolved("--link6", link6))
                    .option("--link7", resolved("--link7", link7))
                    .option("--nodeid", nodeId)
                    .option("--votes", votes)
                    .option("--new_node_ip", resolved("--new_node_ip", address))
                    .option("--apiversion", apiVersion)
                    .flag("--force", force)
                    .argument(node);
        }

        /** Replaces a host name with its address. The node reports any other mistake in the value. */
        private static @Nullable String resolved(String option, @Nullable String value) throws StartException {
            if (value == null) {
                return null;
            }
            var link = Link.parse(value);
            if (link.isEmpty()) {
                return value;
            }
            try {
                var address = LinkAddresses.system()
                        .resolveForCluster(
                                option, link.get().address(), MembershipCommands.warnings("pvecm addnode")::warning);
                return address + value.replaceFirst("^[^,]*", "");
            } catch (ProvisioningException e) {
                throw StartException.usage("pvecm addnode: " + e.getMessage());
            }
        }
    }

    @Command(header = "Remove a node from the cluster permanently.")
    static final class DeleteNode extends Guarded {
        @Parameters(index = "0", paramLabel = "NODE", description = "The node to remove.")
        private String node = "";

        @Override
        ShellCommand shellCommand() throws StartException {
            return new ShellCommand("delnode").argument(node);
        }
    }

    @Command(header = "Create the node certificate and the cluster CA if they are missing.")
    static final class UpdateCertificates extends RemoteCommand {
        @Option(names = "--force", description = "Create a new node certificate even if one exists.")
        private boolean force;

        @Option(names = "--silent", description = "Print only errors.")
        private boolean silent;

        @Option(
                names = "--unmerge-known-hosts",
                description = "Replace the symbolic link /etc/ssh/ssh_known_hosts with a copy of its target.")
        private boolean unmerge;

        @Override
        ShellCommand shellCommand() {
            return new ShellCommand("updatecerts")
                    .flag("--force", force)
                    .flag("--silent", silent)
                    .flag("--unmerge-known-hosts", unmerge);
        }
    }
}
