package org.quorate.launcher.home;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.quorate.config.AuthKey;
import org.quorate.config.ClusterConfig;
import org.quorate.config.ConfigurationException;
import org.quorate.launcher.Reason;
import org.quorate.launcher.StartException;

/**
 * The files of a cluster that there was not before.
 *
 * @param nodes the lines of each
 * @param quorum lines that follow the provider
 * @param totem lines that follow the version of the file, sections among them
 */
public record NewCluster(String name, int version, List<List<String>> nodes, List<String> quorum, List<String> totem) {
    /** As in {@code corosync.conf} files of Proxmox VE, less than corosync's own. */
    public static final int TOKEN_COEFFICIENT = 125;

    /** Refuses a home that has a cluster. */
    public static void check(String command, Path home) throws StartException {
        new LeaveHome(home).refuseIfUnfinished(command);
        for (var there : List.of(file(home), key(home))) {
            if (Files.exists(there)) {
                throw StartException.environment(command + ": " + there
                        + " is there already, so this node is in a cluster; run 'pvecm leave' first");
            }
        }
    }

    public static Path file(Path home) {
        return home.resolve("etc/corosync.conf");
    }

    public static Path key(Path home) {
        return home.resolve("etc/authkey");
    }

    /** For programs. */
    public static Map<String, Object> facts(String cluster, Path home) {
        return Map.of(
                "cluster",
                cluster,
                "home",
                home.toString(),
                "files",
                List.of(file(home).toString(), key(home).toString()));
    }

    /** The configuration, and a new key. */
    public void write(String command, Path home) throws StartException {
        var file = file(home);
        try {
            ClusterConfig.parse(text(), "the new corosync.conf");
            Files.createDirectories(file.getParent());
            AuthKey.generate(key(home), AuthKey.USUAL_BYTES, false);
            Files.writeString(file, text());
        } catch (ConfigurationException e) {
            throw new StartException(
                    StartException.CONFIGURATION,
                    e.problems().stream().map(Object::toString).toList());
        } catch (IOException e) {
            throw StartException.environment(command + ": " + file + ": " + Reason.of(e));
        }
    }

    public String text() {
        return """
                logging {
                  debug: off
                  to_syslog: yes
                }

                nodelist {
                %s}

                quorum {
                  provider: corosync_votequorum
                %s}

                totem {
                  cluster_name: %s
                  config_version: %d
                %s  ip_version: ipv4-6
                  secauth: on
                  version: 2
                }
                """.formatted(
                        nodes.stream()
                                .map(lines -> "  node {\n" + indented(4, lines) + "  }\n")
                                .collect(Collectors.joining()),
                        indented(2, quorum),
                        name,
                        version,
                        indented(2, totem));
    }

    private static String indented(int blanks, List<String> lines) {
        return lines.stream().map(line -> " ".repeat(blanks) + line + "\n").collect(Collectors.joining());
    }
}
