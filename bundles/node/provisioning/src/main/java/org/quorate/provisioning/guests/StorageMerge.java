package org.quorate.provisioning.guests;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.quorate.pve.formats.FormatException;
import org.quorate.pve.formats.SectionFile;
import org.quorate.pve.formats.SectionSyntax;
import org.quorate.pve.formats.StorageConfig;
import org.quorate.pve.formats.StorageDefinition;

/** Adds the storages of a joining node to the cluster's {@code storage.cfg}. */
final class StorageMerge {
    /** The keys that do not affect where the data is. Any other key, even an unknown one, must be equal in a shared definition. */
    private static final Set<String> POLICY = Set.of(
            "blocksize",
            "bwlimit",
            "content",
            "create-base-path",
            "create-subdirs",
            "disable",
            "domain",
            "fingerprint",
            "format",
            "krbd",
            "max-protected-backups",
            "maxfiles",
            "mkdir",
            "nodes",
            "options",
            "preallocation",
            "prune-backups",
            "saferemove",
            "saferemove-stepsize",
            "saferemove_throughput",
            "smbversion",
            "sparse",
            "username");

    private static final Pattern SECRET = Pattern.compile("(?i)^password |\\b(pass|password|secret)=");

    private StorageMerge() {}

    /** Returns the keys without those that hold a secret. A flag without a value gets the value 1. */
    static Map<String, String> withoutSecrets(StorageDefinition storage) {
        var keys = new LinkedHashMap<>(storage.section().properties());
        keys.entrySet()
                .removeIf(key ->
                        SECRET.matcher(key.getKey() + " " + key.getValue()).find());
        keys.replaceAll((_, value) -> value.isEmpty() ? "1" : value);
        return keys;
    }

    /** Describes how the cluster's storage with the same name is another one; empty if it is the same or does not exist. */
    static Optional<String> conflict(StorageDefinition own, StorageConfig cluster) {
        return cluster.find(own.id())
                .map(other -> locationDifferences(own, other))
                .filter(differences -> !differences.isEmpty())
                .map(differences -> "the storage " + own.id() + " has another meaning in the cluster ("
                        + String.join("; ", differences) + ")");
    }

    static List<String> locationDifferences(StorageDefinition own, StorageDefinition other) {
        return own.type().equals(other.type())
                ? differences(own, other, false)
                : List.of("type " + own.type() + " here, " + other.type() + " there");
    }

    static List<String> policyDifferences(StorageDefinition own, StorageDefinition other) {
        return differences(own, other, true);
    }

    private static List<String> differences(StorageDefinition own, StorageDefinition other, boolean policy) {
        var here = comparable(own);
        var there = comparable(other);
        var keys = new TreeSet<>(here.keySet());
        keys.addAll(there.keySet());
        return keys.stream()
                .filter(key -> POLICY.contains(key) == policy && !Objects.equals(here.get(key), there.get(key)))
                .map(key -> key + " " + here.getOrDefault(key, "not set") + " here, "
                        + there.getOrDefault(key, "not set") + " there")
                .toList();
    }

    private static Map<String, String> comparable(StorageDefinition storage) {
        var values = new TreeMap<String, String>();
        storage.values().forEach((key, value) -> values.put(key, value.toString()));
        values.remove("nodes");
        values.computeIfPresent("path", (_, path) -> path.replaceFirst("(?<=.)/+$", ""));
        values.values()
                .removeIf(value -> value.equals("0") || SECRET.matcher(value).find());
        return values;
    }

    /** Returns whether the cluster restricts a storage to other nodes. */
    static boolean excludes(StorageDefinition storage, String node) {
        return !storage.nodes().isEmpty() && !storage.nodes().contains(node);
    }

    /** Returns the cluster's file with the storages that are not in {@link #conflict}. Repeating it changes nothing. */
    static byte[] merge(List<StorageDefinition> storages, String node, byte[] content) throws FormatException {
        var file = SectionFile.parse(StorageConfig.FILE, SectionSyntax.STANDARD, content);
        for (var storage : storages) {
            var cluster = new StorageConfig(file);
            var existing = cluster.find(storage.id()).orElse(null);
            if (existing == null) {
                var keys = withoutSecrets(storage);
                keys.put("nodes", node);
                file = file.with(storage.section().id(), keys);
            } else if (excludes(existing, node) && conflict(storage, cluster).isEmpty()) {
                var nodes = new ArrayList<>(existing.nodes());
                nodes.add(node);
                file = cluster.with(existing, Map.of("nodes", String.join(",", nodes)));
            }
        }
        return file.bytes();
    }
}
