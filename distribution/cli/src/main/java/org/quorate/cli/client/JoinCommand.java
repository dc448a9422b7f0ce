package org.quorate.cli.client;

import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.quorate.launcher.StartException;
import org.quorate.provisioning.Credentials;
import org.quorate.provisioning.JoinOptions;
import org.quorate.provisioning.JoinRequest;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code pvecm add}. */
@Command(
        header = "Join this node to an existing cluster.",
        description =
                "Checks this node, the cluster and the network, then fetches corosync.conf and authkey from HOST. The cluster file system of this node is replaced; its previous files are kept as backups. A running standalone node restarts as a member. Without --fingerprint, it shows the fingerprint of HOST and asks for yes or no. Without --token or --use_ssh, it then asks for the password of root@pam. The answers are read from the terminal or standard input.")
final class JoinCommand implements Callable<Integer> {
    private static final String NAME = "pvecm add";

    @Parameters(paramLabel = "HOST[:PORT]", description = "REST API of a cluster member. Default port: 8006.")
    private String host = "";

    @Mixin
    private final PvecmOptions common = new PvecmOptions();

    @Option(
            names = "--fingerprint",
            paramLabel = "FP",
            description = "SHA-256 fingerprint of the certificate of HOST, as 32 hexadecimal pairs with colons.")
    private @Nullable String fingerprint;

    @Option(names = "--token", paramLabel = "TOKEN", description = "Join token from 'pvecm token' on a member.")
    private @Nullable String token;

    @Option(names = "--use_ssh", description = "Fetch the token and fingerprint from HOST over SSH, as root.")
    private boolean useSsh;

    @Option(names = "--force", description = "Proceed even if a check fails or existing files conflict.")
    private boolean force;

    @Option(
            names = "--keep-guests",
            description =
                    "Bring the guests of this node into the cluster, with their firewall files, pools and storages.")
    private boolean keepGuests;

    @Option(names = "--dry-run", description = "Run the checks and show what would be done; change nothing.")
    private boolean dryRun;

    @Mixin
    private final NodeSpecOptions node = new NodeSpecOptions();

    @Override
    public Integer call() throws StartException {
        var request = new JoinRequest(host, node.spec(NAME), Optional.ofNullable(fingerprint), credentials(), force);
        return MembershipCommands.execute(
                request, new JoinOptions(keepGuests, dryRun), common, MembershipCommands.warnings(NAME));
    }

    private Credentials credentials() {
        if (useSsh) {
            return new Credentials(Credentials.Method.SSH, "");
        }
        return token == null
                ? new Credentials(Credentials.Method.PROMPT, "")
                : new Credentials(Credentials.Method.TOKEN, token);
    }
}
