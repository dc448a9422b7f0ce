package org.quorate.cli.netcheck;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.launcher.StartException;
import org.quorate.netcheck.CheckPlan;
import org.quorate.netcheck.host.Places;

/**
 * The validated options of {@code quorate netcheck}.
 *
 * @param listen the local address, if this machine waits for another one to start the test
 * @param config a {@code corosync.conf} whose nodes all run the test
 * @param name the name of this node
 * @param code the shared secret; if empty, it is generated or prompted for
 * @param timeout how long to wait for other machines
 * @param arguments target addresses, or node names from the configuration
 */
record NetcheckOptions(
        Optional<InetSocketAddress> listen,
        Optional<Path> config,
        Optional<String> name,
        Optional<String> code,
        Duration timeout,
        CheckPlan plan,
        boolean json,
        List<String> arguments) {
    static final String COMMAND = "quorate netcheck";

    /** The addresses of the others. */
    List<InetSocketAddress> targets() throws StartException {
        var targets = new ArrayList<InetSocketAddress>();
        for (var word : arguments) {
            targets.add(address(word));
        }
        return targets;
    }

    /** {@code ADDR}, {@code ADDR:PORT}, or of IPv6 {@code [ADDR]:PORT}. */
    static InetSocketAddress address(String word) throws StartException {
        var host = word;
        int port = Places.PORT;
        int colon = word.lastIndexOf(':');
        if (word.startsWith("[") || colon >= 0 && colon == word.indexOf(':')) {
            boolean bare = word.endsWith("]");
            host = (bare ? word : word.substring(0, colon)).replaceAll("^\\[|]$", "");
            port = bare ? port : port(word.substring(colon + 1), word);
        }
        try {
            return new InetSocketAddress(InetAddress.getByName(host), port);
        } catch (UnknownHostException e) {
            throw StartException.environment(COMMAND + ": " + host
                    + " does not resolve; correct the name, add it to /etc/hosts, or give an address");
        }
    }

    private static int port(String text, String word) throws StartException {
        if (!text.matches("[0-9]{1,5}") || Integer.parseInt(text) < 1 || Integer.parseInt(text) > 65535) {
            throw StartException.usage(
                    COMMAND + ": " + word + ": found port " + text + ", must be a number from 1 to 65535");
        }
        return Integer.parseInt(text);
    }
}
