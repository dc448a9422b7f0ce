package org.quorate.cli.netcheck;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.quorate.launcher.StartException;
import org.quorate.netcheck.CheckPlan;
import org.quorate.netcheck.CheckReport;
import org.quorate.netcheck.Finding;
import org.quorate.netcheck.PairReport;
import org.quorate.netcheck.command.NetcheckJson;
import org.quorate.netcheck.command.NetcheckText;
import org.quorate.netcheck.host.Bonds;
import org.quorate.netcheck.host.Exchange;
import org.quorate.netcheck.host.Places;
import org.quorate.netcheck.host.Reachability;
import org.quorate.netcheck.probe.Check;
import org.quorate.netcheck.probe.Check.Place;
import org.quorate.netcheck.probe.PacketAuthenticator;
import org.quorate.netcheck.probe.Session;

/** Measures before there is a cluster; the report on standard output, everything else on standard error. */
final class NetcheckProgram {
    /** Something is wrong with the network. */
    private static final int FAILED = 1;

    private final NetcheckOptions options;

    private NetcheckProgram(NetcheckOptions options) {
        this.options = options;
    }

    /**
     * Measures, or listens.
     *
     * @return 0 if the network is ready for a cluster, 1 if not
     */
    static int run(NetcheckOptions options) throws StartException {
        var program = new NetcheckProgram(options);
        try {
            if (program.options.listen().isPresent()) {
                return program.listen(program.options.listen().get());
            }
            return program.options.config().isPresent() ? program.mesh() : program.ask();
        } catch (IOException e) {
            throw StartException.environment(NetcheckOptions.COMMAND + ": " + e.getMessage());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return FAILED;
        }
    }

    /** Reports each completed test until the timeout expires. */
    private int listen(InetSocketAddress address) throws IOException, InterruptedException {
        if (address.getAddress().isAnyLocalAddress()) {
            throw new IOException("--listen: " + address.getAddress().getHostAddress()
                    + " is a wildcard address; give the address of this machine in the cluster network");
        }
        var code = options.code().orElseGet(Code::make);
        var check = check(code, true);
        long endNanos = System.nanoTime() + options.timeout().toNanos();
        try (var exchange = new Exchange(check, List.of(Places.of(0, address)))) {
            printStatus("Listening on " + text(address) + " for "
                    + options.timeout().toSeconds() + " s. On the other machine:\n  quorate netcheck --code " + code
                    + " " + text(address));
            var reported = new HashSet<Session>();
            boolean good = true;
            while (System.nanoTime() - endNanos < 0) {
                exchange.run(() -> System.nanoTime() - endNanos < 0
                        && ended(check, reported).isEmpty());
                for (var session : ended(check, reported)) {
                    reported.add(session);
                    good &= print(check, List.of(session), List.of());
                }
            }
            if (reported.isEmpty()) {
                printStatus("No machine started a test with this code"
                        + (check.dropped() > 0 ? "; " + check.dropped() + " packets had a different code" : ""));
            }
            return good && !reported.isEmpty() ? 0 : FAILED;
        }
    }

    private static List<Session> ended(Check check, Set<Session> reported) {
        return check.sessions().stream()
                .filter(session -> session.isOver() && !reported.contains(session))
                .toList();
    }

    /** The machines of the addresses listen. */
    private int ask() throws StartException, IOException, InterruptedException {
        var targets = options.targets();
        var check = check(Code.of(options.code()), false);
        var places = new ArrayList<Place>();
        for (int link = 0; link < targets.size(); link++) {
            var own = Places.towards(targets.get(link).getAddress());
            var known = places.stream()
                    .filter(place -> place.address().getAddress().equals(own))
                    .findFirst();
            if (known.isEmpty()) {
                places.add(Places.of(places.size(), free(own)));
            }
        }
        try (var exchange = new Exchange(check, places)) {
            for (var target : targets) {
                var own = Places.towards(target.getAddress());
                var place = exchange.places().stream()
                        .filter(candidate -> candidate.address().getAddress().equals(own))
                        .findFirst()
                        .orElseThrow(() -> new IOException("the route to " + text(target) + " has changed"));
                check.add(place, "", target, System.nanoTime());
            }
            return measure(check, exchange);
        }
    }

    /** The usual port if nobody has it; who asks needs no certain one. */
    static InetSocketAddress free(InetAddress own) {
        var usual = new InetSocketAddress(own, Places.PORT);
        return Places.isFree(usual) ? usual : new InetSocketAddress(own, 0);
    }

    /** All machines of a file are started with it, and measure with each other. */
    private int mesh() throws StartException, IOException, InterruptedException {
        var nodes = FileNodes.of(options);
        var code = options.code().orElseGet(Code::make);
        var plan = nodes.needsMulticast() ? options.plan().withMulticast() : options.plan();
        var check = check(code, nodes.name(), plan, false);
        try (var exchange = new Exchange(check, nodes.places())) {
            if (options.code().isEmpty()) {
                printStatus("On each other machine of the file, within "
                        + options.timeout().toSeconds() + " s:\n  quorate netcheck --config FILE --code " + code);
            }
            nodes.add(check);
            return measure(check, exchange);
        }
    }

    private int measure(Check check, Exchange exchange) throws IOException, InterruptedException {
        exchange.run(exchange::isBusy);
        var own = exchange.places().stream()
                .map(place -> place.address().getAddress())
                .toList();
        return print(check, check.sessions(), Bonds.ofMachine().findings("this machine", own)) ? 0 : FAILED;
    }

    private Check check(String code, boolean listening) {
        return check(code, options.name().orElseGet(NetcheckProgram::hostName), options.plan(), listening);
    }

    private Check check(String code, String name, CheckPlan plan, boolean listening) {
        return new Check(
                name,
                new SecureRandom().nextLong(),
                PacketAuthenticator.ofCode(code),
                plan,
                options.timeout(),
                listening);
    }

    private boolean print(Check check, List<Session> sessions, List<Finding> hints) throws InterruptedException {
        var report = new CheckReport(pairs(check, sessions), hints);
        System.out.print(options.json() ? NetcheckJson.of(report) : NetcheckText.of(report));
        System.out.flush();
        return report.isGood();
    }

    /** What sessions that are over have found; of a silent machine, whether it answers at all. */
    static List<PairReport> pairs(Check check, List<Session> sessions) throws InterruptedException {
        var silent = sessions.stream()
                .filter(session -> !session.hasHeard())
                .map(session -> session.target().getAddress())
                .toList();
        var answering = Reachability.answering(silent);
        return check.report(
                        sessions, session -> answering.contains(session.target().getAddress()))
                .pairs();
    }

    private static String hostName() {
        try {
            return InetAddress.getLocalHost().getHostName();
        } catch (UnknownHostException _) {
            return Optional.ofNullable(System.getenv("HOSTNAME")).orElse("this");
        }
    }

    private static String text(InetSocketAddress address) {
        var host = address.getAddress().getHostAddress();
        if (address.getPort() == Places.PORT) {
            return host;
        }
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + address.getPort();
    }

    private static void printStatus(String line) {
        System.err.println(line);
        System.err.flush();
    }
}
