package org.quorate.config.readdress;

import java.util.Map;
import java.util.Optional;
import org.quorate.config.ClusterConfig;
import org.quorate.config.CorosyncConf;
import org.quorate.config.CorosyncConf.Section;
import org.quorate.config.NodelistEdit;

/**
 * The section {@code readdress} of {@code corosync.conf}, which marks a file that has its new addresses but needs one more version. Any
 * quorate node writes that version, so the move completes without its command. corosync and older releases ignore the section.
 */
public final class Provisional {
    private static final String SECTION = "readdress";
    private static final String OFFLINE = "offline";
    private static final String FORMER_PORT = "former_port_";
    private static final String DEFAULT = "default";
    private static final String INTERFACES = "totem.interface";
    private static final String PORT = "mcastport";
    private static final int FIRST_PORT = 5405;
    private static final int MAX_PORT = 65_535;

    /** The transport {@code udp} also uses the port before its own. */
    private static final int PORT_OFFSET = 2;

    private Provisional() {}

    /** Returns whether a file needs the {@link #completed} version. */
    public static boolean is(CorosyncConf file) {
        return !file.sections(SECTION).isEmpty();
    }

    /** Marks a file that a node has derived on its own, so that it is published once the cluster is quorate. */
    static CorosyncConf offline(CorosyncConf file) {
        return file.with(SECTION + "." + OFFLINE, "yes");
    }

    /**
     * Moves every link to another port. No socket address then stays, so the nodes can probe a second session and switch together, even
     * if some of them keep their IP addresses.
     */
    public static CorosyncConf withTemporaryPorts(ClusterConfig config) {
        var file = config.document();
        for (int link : config.nodes().getFirst().ringAddresses().keySet()) {
            var former = Optional.ofNullable(config.totem().options().get("interface." + link + "." + PORT));
            int port = former.map(Integer::valueOf).orElse(FIRST_PORT + link);
            int temporary = port + PORT_OFFSET > MAX_PORT ? port - PORT_OFFSET : port + PORT_OFFSET;
            if (section(file, link).isEmpty()) {
                file = file.withSection(
                        file.sections("totem").getFirst(), "interface", Map.of("linknumber", Integer.toString(link)));
            }
            file = file.with(section(file, link).orElseThrow(), PORT, Integer.toString(temporary))
                    .with(SECTION + "." + FORMER_PORT + link, former.orElse(DEFAULT));
        }
        return file;
    }

    /** Returns the next version, with the former ports and without the mark. */
    public static CorosyncConf completed(CorosyncConf provisional) {
        var file = provisional;
        while (is(file)) {
            var mark = file.sections(SECTION).getFirst();
            file = file.without(mark);
            for (var entry : mark.entries()) {
                if (entry.key().matches(FORMER_PORT + "[0-7]")) {
                    file = withPort(file, Integer.parseInt(entry.key().substring(FORMER_PORT.length())), entry.value());
                }
            }
        }
        return NodelistEdit.next(file);
    }

    private static CorosyncConf withPort(CorosyncConf file, int link, String port) {
        return section(file, link)
                .map(section -> port.equals(DEFAULT) ? file.without(section, PORT) : file.with(section, PORT, port))
                .orElse(file);
    }

    /** Returns the last section of a link, whose keys override those of earlier ones. */
    private static Optional<Section> section(CorosyncConf file, int link) {
        return file.sections(INTERFACES).reversed().stream()
                .filter(section -> section.value("linknumber")
                        .or(() -> section.value("ringnumber"))
                        .orElse("0")
                        .equals(Integer.toString(link)))
                .findFirst();
    }
}
