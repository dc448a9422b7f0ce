package org.quorate.provisioning.home;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.quorate.config.AuthKey;
import org.quorate.config.ClusterConfig;
import org.quorate.config.ConfigurationException;
import org.quorate.input.IoErrors;
import org.quorate.provisioning.ProvisioningException;
import org.quorate.support.DurableFiles;

/** The {@code corosync.conf} and key of a new cluster.
 *
 * @param nodes the lines of each node section
 * @param quorum the lines that follow the provider
 * @param totem the lines that follow {@code config_version}, including subsections */
public record ClusterFiles(
        String name, int version, List<List<String>> nodes, List<String> quorum, List<String> totem) {
    /** Refuses a home that already belongs to a cluster. */
    public static void check(String command, Path home) throws ProvisioningException {
        new LeaveTransaction(home).refuseIfUnfinished(command);
        var conflict = conflict(home);
        if (conflict.isPresent()) {
            throw ProvisioningException.environment(command + ": " + conflict.get());
        }
    }

    /** Describes an existing file that the files of a cluster would replace, with the remedy. */
    public static Optional<String> conflict(Path home) {
        if (Files.exists(file(home))) {
            return Optional.of(file(home) + " already exists: this node belongs to a cluster; run 'pvecm leave' first");
        }
        if (Files.exists(key(home))) {
            return Optional.of(key(home) + " already exists, but there is no corosync.conf;"
                    + " move the key away or delete it, because this command installs the key of the cluster");
        }
        return Optional.empty();
    }

    public static Path file(Path home) {
        return home.resolve("etc/corosync.conf");
    }

    public static Path key(Path home) {
        return home.resolve("etc/authkey");
    }

    /** Returns the JSON fields that describe the new cluster. */
    public static Map<String, Object> facts(String cluster, Path home) {
        return Map.of(
                "cluster",
                cluster,
                "home",
                home.toString(),
                "files",
                List.of(file(home).toString(), key(home).toString()));
    }

    /** Validates and writes the configuration, and generates a key. */
    public void write(String command, Path home) throws ProvisioningException {
        var file = file(home);
        try {
            ClusterConfig.parse(text(), "the new corosync.conf");
            AuthKey.generate(key(home), AuthKey.USUAL_BYTES, false);
            DurableFiles.writeString(file, text());
        } catch (ConfigurationException e) {
            throw new ProvisioningException(
                    ProvisioningException.USAGE,
                    e.problems().stream().map(Object::toString).toList());
        } catch (IOException e) {
            throw ProvisioningException.environment(command + ": " + file + ": " + IoErrors.describe(e));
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

    private static String indented(int spaces, List<String> lines) {
        return lines.stream().map(line -> " ".repeat(spaces) + line + "\n").collect(Collectors.joining());
    }
}
