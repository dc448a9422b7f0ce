package org.quorate.rest.resource;

import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.FormParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.jakartars.whiteboard.propertytypes.JakartarsResource;
import org.quorate.inventory.Inventory;
import org.quorate.rest.response.Refused;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeException;

/** {@code /cluster/options} and {@code /cluster/nextid}: what {@code datacenter.cfg} says. */
@Component(service = OptionsResource.class)
@JakartarsResource
@Path("cluster")
public final class OptionsResource {
    private static final String FILE = "datacenter.cfg";
    private static final String LOCK = "file-datacenter_cfg";
    private static final Duration PATIENCE = Duration.ofSeconds(10);
    private static final Pattern LINE = Pattern.compile("([a-z][a-z0-9_-]*): *(.*?) *");
    private static final Pattern LOWER = Pattern.compile("(?:^|,)lower=([0-9]{1,9})(?:,|$)");
    private static final Pattern UPPER = Pattern.compile("(?:^|,)upper=([0-9]{1,9})(?:,|$)");
    private static final long FIRST = 100;
    private static final long END = 1_000_000;

    private final ClusterTree tree;
    private final Inventory inventory;

    /** Reads its file. */
    @Activate
    public OptionsResource(@Reference ClusterTree tree, @Reference Inventory inventory) {
        this.inventory = inventory;
        this.tree = tree;
    }

    /** Each as it stands. */
    @GET
    @Path("options")
    @Allowed("Sys.Audit")
    public Map<String, String> options() {
        var options = new TreeMap<String, String>();
        lines().forEach(line -> {
            var option = LINE.matcher(line);
            if (option.matches()) {
                options.put(option.group(1), option.group(2));
            }
        });
        return options;
    }

    /** What is not given stays as it is. */
    @PUT
    @Path("options")
    @Allowed("Sys.Modify")
    public void change(
            @BeanParam DatacenterOptions given,
            @FormParam("delete")
                    @Field(value = "comma-separated options to delete", pattern = "[a-z0-9_, -]*", optional = true)
                    @Nullable
                    String deleted)
            throws InterruptedException {
        var next = given.values();
        var gone = deleted == null ? List.<String>of() : List.of(deleted.split("[, ]+"));
        try (var _ = tree.lock(LOCK, PATIENCE)) {
            var lines = new ArrayList<>(lines().stream()
                    .filter(line -> {
                        var option = LINE.matcher(line);
                        return !option.matches()
                                || !gone.contains(option.group(1)) && !next.containsKey(option.group(1));
                    })
                    .toList());
            next.forEach((name, value) -> lines.add(name + ": " + value));
            ClusterTree.await(tree.put(FILE, (String.join("\n", lines) + "\n").getBytes(StandardCharsets.UTF_8)));
        } catch (TreeException e) {
            throw Refused.conflict(e.getMessage());
        }
    }

    private List<String> lines() {
        try {
            return new String(tree.content(FILE), StandardCharsets.UTF_8)
                    .lines()
                    .toList();
        } catch (TreeException e) {
            return List.of(); // no file, no options
        }
    }

    /** The lowest number that no guest has, or the given one if that is free. */
    @GET
    @Path("nextid")
    @Allowed(Allowed.USERS)
    public String nextId(
            @QueryParam("vmid")
                    @Field(value = "VMID to check for availability", least = 100, most = 999_999_999, optional = true)
                    @Nullable
                    Long wanted) {
        var taken = inventory.guestIds();
        if (wanted != null) {
            if (taken.contains(wanted)) {
                throw Refused.wrong("vmid", "VM " + wanted + " already exists");
            }
            return wanted.toString();
        }
        var range = options().getOrDefault("next-id", "");
        long end = bound(UPPER, range, END);
        for (long id = bound(LOWER, range, FIRST); id < end; id++) {
            if (!taken.contains(id)) {
                return Long.toString(id);
            }
        }
        throw Refused.conflict("there is no free VMID below " + end + "; see next-id in datacenter.cfg");
    }

    private static long bound(Pattern pattern, String range, long otherwise) {
        var found = pattern.matcher(range);
        return found.find() ? Long.parseLong(found.group(1)) : otherwise;
    }
}
