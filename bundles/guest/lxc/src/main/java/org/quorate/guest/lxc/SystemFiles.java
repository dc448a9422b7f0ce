package org.quorate.guest.lxc;

import java.io.IOException;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes the host name, name servers, time zone and login prompts into a container before it starts. */
final class SystemFiles {
    /** The markers are those of Proxmox VE, so that a container that it has run keeps one section. */
    private static final String BEGIN = "# --- BEGIN PVE ---\n";

    private static final String END = "# --- END PVE ---\n";

    private static final String GETTY = "/systemd/system/container-getty@.service";
    private static final String GETTY_OVERRIDE = """
            [Unit]
            ConditionPathExists=
            ConditionPathExists=/dev/tty%I

            [Service]
            ExecStart=
            ExecStart=-/sbin/agetty --noclear - $TERM
            StandardInput=tty
            StandardOutput=tty
            TTYPath=/dev/tty%I
            """;

    private SystemFiles() {}

    /** Writes the files. Without {@code nameserver} and {@code searchdomain}, the container gets those of the host's resolv.conf. */
    static void write(ContainerSettings settings, ContainerRoot root, String hostResolver) throws IOException {
        var name = settings.hostname().split("\\.", -1)[0];
        root.write("/etc/hostname", name + "\n");
        if (!root.isIgnored("/etc/hosts")) {
            root.write(
                    "/etc/hosts",
                    hosts(settings, name, root.read("/etc/hosts").orElse("127.0.0.1 localhost\n::1 localhost\n")));
        }
        var resolver = resolver(settings, hostResolver);
        if (!resolver.isEmpty()) {
            root.write("/etc/resolv.conf", BEGIN + resolver + END);
        }
        enableLogins(settings, root);
        var zone = settings.text("timezone", "");
        if (!zone.isEmpty()) {
            root.link(
                    "/etc/localtime",
                    Path.of(
                            "/usr/share/zoneinfo",
                            zone.equals("host") ? ZoneId.systemDefault().getId() : zone));
        }
    }

    /** Starts a login prompt on each terminal, which systemd does not do by itself in a container. */
    private static void enableLogins(ContainerSettings settings, ContainerRoot root) throws IOException {
        if (root.read("/usr/lib" + GETTY).isEmpty() && root.read("/lib" + GETTY).isEmpty()) {
            return;
        }
        for (int tty = 1; tty <= settings.number("tty", 2); tty++) {
            var unit = "container-getty@" + tty + ".service";
            root.write("/etc/systemd/system/" + unit + ".d/quorate.conf", GETTY_OVERRIDE);
            root.link("/etc/systemd/system/getty.target.wants/" + unit, Path.of("/lib" + GETTY));
        }
    }

    private static String hosts(ContainerSettings settings, String name, String old) {
        var address = settings.networks().stream()
                .flatMap(network -> network.ips().stream())
                .filter(NetworkDevice.Ip::isStatic)
                .map(ip -> ip.address().split("/", -1)[0])
                .findFirst()
                .orElse("127.0.1.1");
        var domains = Syntax.list(settings.text("searchdomain", ""));
        var full = settings.hostname().equals(name) && !domains.isEmpty()
                ? name + "." + domains.getFirst()
                : settings.hostname();
        var section = BEGIN + address + " " + (full.equals(name) ? "" : full + " ") + name + "\n";
        int begin = old.indexOf(BEGIN);
        int end = old.indexOf(END, Math.max(begin, 0));
        if (begin >= 0 && end >= 0) {
            return old.substring(0, begin) + section + old.substring(end);
        }
        return old + (old.isEmpty() || old.endsWith("\n") ? "" : "\n") + section + END;
    }

    private static String resolver(ContainerSettings settings, String host) {
        var domains = Syntax.list(settings.text("searchdomain", ""));
        var servers = Syntax.list(settings.text("nameserver", ""));
        // A server on the host's loopback interface is unreachable from the container.
        var search = domains.isEmpty()
                ? host.lines().filter(line -> servers.isEmpty() && line.matches("search\\s[ -~\t]+"))
                : Stream.of("search " + String.join(" ", domains));
        var names = servers.isEmpty()
                ? host.lines().filter(line -> line.matches("nameserver\\s+(?!127\\.|::1\\b)[!-~]+\\s*"))
                : servers.stream().map(server -> "nameserver " + server);
        return Stream.concat(search, names).map(line -> line + "\n").collect(Collectors.joining());
    }
}
