package org.quorate.storage.drbd;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import org.quorate.storage.drbd.core.Copy;
import org.quorate.storage.drbd.core.Inspection;
import org.quorate.storage.drbd.core.Names;
import org.quorate.storage.drbd.core.StatusOutput;
import org.quorate.storage.drbd.core.Step;

/** Reads and changes the DRBD resources of this machine. Thread safe. */
final class LocalDrbd {
    private static final Pattern TWO_PRIMARIES = Pattern.compile("\\s--allow-two-primaries(=yes)?(\\s|$)");

    private final Path root;
    private final DrbdTools programs;
    private final Set<String> reserved = ConcurrentHashMap.newKeySet();

    LocalDrbd(Path root) {
        this.root = root;
        programs = new DrbdTools(root);
    }

    /** Returns whether the kernel module is loaded and drbd-utils is installed. */
    boolean isPresent() {
        return Files.exists(root.resolve("proc/drbd"))
                && programs.locate("drbdadm").isPresent();
    }

    /** Returns the resources that are started or configured. */
    List<Copy> copies() throws IOException, InterruptedException {
        var copies = new TreeMap<String, Copy>();
        if (isPresent()) {
            for (var name : programs.run(List.of("drbdadm", "sh-resources")).split("\\s+", -1)) {
                if (!name.isEmpty()) {
                    copies.put(name, Copy.down(name));
                }
            }
            for (var copy : started()) {
                // drbdadm cannot address a resource that is missing from its configuration.
                copies.put(copy.resource(), copies.containsKey(copy.resource()) ? withGenerations(copy) : copy);
            }
        }
        return List.copyOf(copies.values());
    }

    private List<Copy> started() throws IOException, InterruptedException {
        try {
            return StatusOutput.parse(programs.run(List.of("drbdsetup", "status", "--verbose")));
        } catch (IllegalArgumentException e) {
            throw new IOException("cannot parse the output of 'drbdsetup status --verbose': " + e.getMessage(), e);
        }
    }

    private Copy withGenerations(Copy copy) throws IOException, InterruptedException {
        if (!copy.isComparable() || !Names.isResource(copy.resource())) {
            return copy;
        }
        var volumes = new ArrayList<Copy.Volume>();
        for (var volume : copy.volumes()) {
            var generation = volume.isConsistent()
                    ? programs.run(List.of("drbdadm", "get-gi", copy.resource() + "/" + volume.number()))
                    : "";
            volumes.add(new Copy.Volume(volume.number(), volume.minor(), volume.disk(), generation.strip()));
        }
        return copy.withVolumes(volumes);
    }

    Session open(String resource) throws IOException {
        if (!Names.isResource(resource)) {
            throw new IOException("'" + resource + "' is not a resource name");
        }
        if (!reserved.add(resource)) {
            throw new IOException(
                    "another 'quorate drbd resolve' is working on " + resource + "; wait until it has finished");
        }
        return new LocalSession(resource);
    }

    private final class LocalSession implements Session {
        private final String resource;

        LocalSession(String resource) {
            this.resource = resource;
        }

        @Override
        public Copy state() throws IOException, InterruptedException {
            return started().stream()
                    .filter(copy -> copy.resource().equals(resource))
                    .findFirst()
                    .orElseGet(() -> Copy.down(resource));
        }

        @Override
        public Inspection inspect() throws IOException, InterruptedException {
            var copy = withGenerations(state());
            // Unlike a dump, a dry run includes the options that the resource inherits.
            var options = programs.run(List.of("drbdadm", "--dry-run", "up", resource));
            var scan = new DeviceUsers(root, copy);
            return new Inspection(copy, TWO_PRIMARIES.matcher(options).find(), scan.users(), scan.logicalVolumes());
        }

        @Override
        public void run(Step step) throws IOException, InterruptedException {
            programs.run(step.command());
        }

        @Override
        public void close() {
            reserved.remove(resource);
        }
    }
}
