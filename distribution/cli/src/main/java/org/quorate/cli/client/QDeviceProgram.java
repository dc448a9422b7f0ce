package org.quorate.cli.client;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.quorate.input.IoErrors;
import org.quorate.input.LimitedInput;
import org.quorate.launcher.StartException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code pvecm qdevice}. The node creates a key, the QNetd server signs its certificate over SSH, and the node stores both in the cluster.
 * An interrupted setup leaves the cluster unchanged.
 */
@Command(
        header = "Set up or remove a QDevice.",
        customSynopsis = {"pvecm qdevice [OPTIONS] setup ADDR", "       pvecm qdevice [OPTIONS] remove"},
        description =
                "A QDevice lets the QNetd server (corosync-qnetd) at ADDR break ties. Setup logs in to that server as root over SSH to have the cluster certificate signed.")
final class QDeviceProgram implements Callable<Integer> {
    private static final String COMMAND = "pvecm qdevice";
    private static final String FORCE = "--force";

    /** The host becomes an argument of ssh and a value in {@code corosync.conf}. */
    private static final Pattern HOST = Pattern.compile("[A-Za-z0-9][A-Za-z0-9.:_-]*|::[A-Fa-f0-9:.]+");

    /** The name becomes a shell argument and part of a file name on the server. */
    private static final Pattern CLUSTER = Pattern.compile("[A-Za-z0-9._-]+");

    /**
     * Runs on the QNetd server with the cluster name and the signing request, and prints the CA and cluster certificates. The certutil tool
     * exits with 0 even if signing fails, and leaves an empty file.
     */
    private static final String SIGN = """
            set -e
            db=/etc/corosync/qnetd/nssdb
            if ! command -v corosync-qnetd-certutil >/dev/null; then echo 'corosync-qnetd is not installed; install it' >&2; exit 1; fi
            if [ ! -e $db/qnetd-cacert.crt ]; then
                said=$(corosync-qnetd-certutil -i 2>&1) || { echo "$said" >&2; exit 1; }
                systemctl restart corosync-qnetd || true
            fi
            request=$(mktemp)
            trap 'rm -f "$request"' EXIT
            echo %2$s | base64 -d >"$request"
            corosync-qnetd-certutil -s -c "$request" -n %1$s >/dev/null
            [ -s $db/cluster-%1$s.crt ]
            base64 -w 0 $db/qnetd-cacert.crt; echo
            base64 -w 0 $db/cluster-%1$s.crt; echo
            """;

    @Mixin
    private final PvecmOptions common = new PvecmOptions();

    @Parameters(paramLabel = "ACTION", description = "setup ADDR, or remove.")
    private List<String> rest = new ArrayList<>();

    @Option(names = "--force", description = "Replace an existing QDevice configuration.")
    private boolean force;

    @Option(
            names = "--network",
            paramLabel = "CIDR",
            description = "Accepted for compatibility with Proxmox VE; has no effect.")
    @Nullable
    String network;

    @Override
    public Integer call() throws StartException {
        var home = common.home();
        ProxmoxHome.refuse(home, "run '/usr/bin/pvecm qdevice' instead");
        if (rest.equals(List.of("remove"))) {
            var command = "pvecm:qdevice remove";
            return ask(home, common.json() ? CommandClient.json(command) : command, "");
        }
        if (rest.size() != 2 || !rest.getFirst().equals("setup")) {
            throw StartException.usage(
                    COMMAND + ": give 'setup ADDR' with the address of the QNetd server, or 'remove'");
        }
        var host = rest.getLast();
        if (!HOST.matcher(host).matches()) {
            throw StartException.usage(COMMAND + " setup: found " + host + ", must be an address or a host name");
        }
        return setUp(home, host);
    }

    private int setUp(Path home, String host) throws StartException {
        var begun = CommandClient.ask(home, "pvecm:qdevice request" + (force ? " " + FORCE : ""));
        if (begun.exitCode() != 0) {
            throw StartException.environment(begun.errors().strip());
        }
        var request = begun.output().lines().toList();
        if (!CLUSTER.matcher(request.getFirst()).matches()) {
            throw StartException.environment(
                    COMMAND + " setup: the QNetd server cannot sign a certificate for the cluster name "
                            + request.getFirst() + ", because it is not a valid file name");
        }
        var certificates = signed("root@" + host, request.getFirst(), request.getLast());
        int code = ask(home, "pvecm:qdevice add '" + host + "'", certificates);
        if (code == 0) {
            new Outcome(
                            "All nodes now use the QNetd server " + host
                                    + "; 'pvecm status' shows whether the QDevice votes.",
                            Map.of("host", host))
                    .print(common.json());
        }
        return code;
    }

    private static String signed(String target, String cluster, String request) throws StartException {
        try {
            var process = new ProcessBuilder("ssh", "-o", "ConnectTimeout=20", target, SIGN.formatted(cluster, request))
                    .redirectInput(Redirect.INHERIT)
                    .redirectError(Redirect.INHERIT)
                    .start();
            var answer = new String(new LimitedInput(process.getInputStream()).readAllBytes(), US_ASCII);
            int status = process.waitFor();
            if (status != 0 || answer.lines().count() != 2) {
                throw StartException.environment(COMMAND + " setup: " + target
                        + " has not signed the certificate of the cluster (exit status " + status
                        + " of ssh); nothing was changed in the cluster");
            }
            return answer;
        } catch (LimitedInput.TooLargeException e) {
            throw StartException.environment(
                    "the output of ssh is " + e.getMessage() + "; check the login scripts of " + target);
        } catch (IOException e) {
            throw StartException.environment(
                    "ssh cannot be started: " + IoErrors.describe(e) + "; install openssh-client");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw StartException.environment("interrupted; nothing was changed in the cluster");
        }
    }

    private static int ask(Path home, String command, String input) throws StartException {
        InputStream lines = new ByteArrayInputStream(input.getBytes(UTF_8));
        return CommandClient.run(
                home,
                command,
                lines,
                new FileOutputStream(FileDescriptor.out),
                new FileOutputStream(FileDescriptor.err));
    }
}
