package org.quorate.provisioning.guests;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.quorate.pve.formats.StorageConfig;

/** Names the files of a joining node that are not imported, and the guests that refer to definitions in them. */
record Omissions(String node, FileSet own) {
    /** A setting whose value names a definition in a file, as the first group of a pattern. */
    private record Reference(String keys, String value, String kind, String file) {}

    private static final List<Reference> REFERENCES = List.of(
            new Reference("hostpci[0-9]+", "(?:^|,)mapping=([^,]+)", "PCI mapping", "mapping/pci.cfg"),
            new Reference("usb[0-9]+", "(?:^|,)mapping=([^,]+)", "USB mapping", "mapping/usb.cfg"),
            new Reference(
                    "virtiofs[0-9]+",
                    "(?:^|,)(?:dirid=)?([^,=]+)(?:,|$)",
                    "directory mapping",
                    "mapping/directory.cfg"),
            new Reference("cpu", "(?:^|cputype=)custom-([^,]+)", "CPU model", "virtual-guest/cpu-models.conf"),
            new Reference("net[0-9]+", "(?:^|,)bridge=([^,]+)", "SDN VNet", "sdn/vnets.cfg"));

    /** Keys, certificates and run-time state, which the node creates again. */
    private static final Pattern GENERATED = Pattern.compile(String.join(
            "|",
            "priv/(lock/.*|authkey\\.key|pve-root-ca\\..*|known_hosts|join-tokens)",
            "authkey\\.pub(\\.old)?|pve-root-ca\\.pem|pve-www\\.key",
            "ha/(manager_status|crm_commands|claims/.*)",
            "nodes/[^/]+/(lrm_status|pve-ssl\\..*|ssh_known_hosts|keep-guests)"));

    void addTo(ImportPlan plan) {
        var settings = new TreeMap<String, Set<Guest>>();
        var references = REFERENCES.stream().filter(one -> own.has(one.file())).toList();
        for (var reference : references) {
            for (var guest : own.guestsOf(node)) {
                for (var name : names(guest, reference)) {
                    settings.computeIfAbsent(
                                    "the " + reference.kind() + " " + name + " of " + reference.file(),
                                    _ -> new LinkedHashSet<>())
                            .add(guest);
                }
            }
        }
        settings.forEach((definition, guests) -> plan.warnings()
                .add(definition + " is not imported; define it in the cluster for " + node
                        + " before the next start of " + ImportPlan.names(guests)));
        var brought = Belongings.of(own, node);
        var left = own.files().keySet().stream()
                .filter(path -> !brought.has(path) && !path.equals(StorageConfig.FILE))
                .filter(path ->
                        !GENERATED.matcher(path).matches() && !own.text(path).isBlank())
                .toList();
        plan.warnings()
                .add("not imported: the users, groups, roles, API tokens and ACL entries of this node"
                        + (left.isEmpty() ? "" : ", and " + String.join(", ", left)));
    }

    /** Returns the names that the guest uses and that the file defines. */
    private List<String> names(Guest guest, Reference reference) {
        var value = Pattern.compile(reference.value());
        var file = own.text(reference.file());
        return guest.settings().stream()
                .filter(setting -> setting.getKey().matches(reference.keys()))
                .flatMap(setting -> value.matcher(setting.getValue()).results())
                .map(result -> result.group(1))
                .filter(name -> Pattern.compile("(?m)^([a-z-]+:\\h*)?" + Pattern.quote(name) + "\\h*$")
                        .matcher(file)
                        .find())
                .toList();
    }
}
