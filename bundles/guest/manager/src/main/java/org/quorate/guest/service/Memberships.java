package org.quorate.guest.service;

import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.quorate.access.AccessRefusedException;
import org.quorate.access.Accounts;
import org.quorate.access.UserConfig;
import org.quorate.guest.GuestException;
import org.quorate.guest.GuestException.Kind;
import org.quorate.ha.HaRefusedException;
import org.quorate.ha.HighAvailability;
import org.quorate.pve.formats.FormatException;
import org.quorate.pve.formats.JobsConfig;
import org.quorate.pve.formats.ReplicationConfig;
import org.quorate.pve.formats.Section;
import org.quorate.pve.formats.SectionFile;
import org.quorate.pve.formats.SectionSyntax;
import org.quorate.tree.TreeException;

/** Maintains what other files say about a guest: pool, ACL entries, HA and replication. */
record Memberships(GuestFiles files, Supplier<Optional<Accounts>> accounts, Supplier<Optional<HighAvailability>> ha) {

    void requirePool(GuestId guest, String pool) throws GuestException {
        if (!requireAccounts(guest).present().pools().containsKey(pool)) {
            throw guest.error(Kind.INVALID, "pool '" + pool + "' does not exist; create it with 'pveum pool add'");
        }
    }

    void addToPool(GuestId guest, String pool) throws GuestException, InterruptedException {
        change(guest, users -> {
            if (!users.pools().containsKey(pool)) {
                throw new AccessRefusedException("pool '" + pool + "' no longer exists");
            }
            return withPool(users, guest, pool);
        });
    }

    void removeFromPools(GuestId guest) throws GuestException, InterruptedException {
        change(guest, users -> withPool(users, guest, ""));
    }

    /** Removes the ACL entries and the pool membership, so that a later guest with the same ID does not inherit them. */
    void removeAccess(GuestId guest) throws GuestException, InterruptedException {
        change(guest, users -> {
            var next = withPool(users, guest, "");
            for (var rule : users.rules()) {
                next = (rule.path() + "/").startsWith(guest.aclPath() + "/") ? next.without(rule) : next;
            }
            return next;
        });
    }

    /** Makes the guest a member of exactly one pool, or of none if the name is empty. */
    private static UserConfig withPool(UserConfig users, GuestId guest, String name) {
        var next = users;
        var id = Long.toString(guest.id());
        for (var pool : users.entries(UserConfig.Kind.POOL).entrySet()) {
            var listed = pool.getValue().getOrDefault("vms", "");
            if (!listed.contains(id) && !pool.getKey().equals(name)) {
                continue;
            }
            var members = UserConfig.words(listed);
            if (!name.isEmpty() && pool.getKey().equals(name) ? members.add(id) : members.remove(id)) {
                var fields = new HashMap<>(pool.getValue());
                fields.put("vms", String.join(",", members));
                next = next.with(UserConfig.Kind.POOL, pool.getKey(), fields);
            }
        }
        return next;
    }

    private void change(GuestId guest, Accounts.Change change) throws GuestException, InterruptedException {
        try {
            requireAccounts(guest).change(change);
        } catch (AccessRefusedException e) {
            throw guest.error(Kind.CONFLICT, e);
        }
    }

    Accounts requireAccounts(GuestId guest) throws GuestException {
        return accounts.get()
                .orElseThrow(() -> guest.error(
                        Kind.UNSUPPORTED, "pools and ACLs cannot be changed; start the bundle org.quorate.access"));
    }

    /** Reads the guest's HA entry from the file, which also works while the HA bundle is stopped. */
    Optional<Section> haEntry(GuestId guest) {
        return files.view().haResources().find(guest.haId());
    }

    boolean isHaManaged(GuestId guest) throws GuestException {
        var configured = haEntry(guest).filter(entry -> !entry.list("state").contains("ignored"));
        return configured.isPresent()
                && ha.get()
                        // HA can be behind the file, for example right after a boot.
                        .map(service -> service.manages(guest.haId())
                                || !service.configuration().containsKey(guest.haId()))
                        .orElse(true);
    }

    /** Returns whether HA is configured to keep the guest stopped. */
    boolean isStoppedByHa(GuestId guest) throws GuestException {
        return haEntry(guest)
                .filter(entry -> entry.list("state").contains("stopped")
                        || entry.list("state").contains("disabled"))
                .isPresent();
    }

    HighAvailability requireHa(GuestId guest) throws GuestException {
        return ha.get()
                .orElseThrow(
                        () -> guest.error(
                                Kind.CONFLICT,
                                "the guest is an HA resource, but HA does not run on this node; start the bundle org.quorate.ha"));
    }

    List<String> replicationJobs(GuestId guest) throws GuestException {
        return files.view().replication().jobs().stream()
                .filter(job -> job.guest() == guest.id())
                .map(ReplicationConfig.Job::id)
                .toList();
    }

    /** Removes the guest from HA and from backup jobs, and deletes its replication jobs. */
    void purge(GuestId guest, Consumer<String> log) throws GuestException, InterruptedException {
        try {
            if (haEntry(guest).isPresent()) {
                requireHa(guest).editor().purge(guest.haId());
                log.accept("removed " + guest.haId() + " from HA");
            }
            for (var job : replicationJobs(guest)) {
                files.tree()
                        .update(
                                ReplicationConfig.FILE,
                                content -> SectionFile.parse(ReplicationConfig.FILE, SectionSyntax.STANDARD, content)
                                        .without(ReplicationConfig.TYPE + ":" + job)
                                        .bytes());
                log.accept("removed replication job " + job + "; its copies remain on the target node");
            }
            if (files.tree().has(JobsConfig.FILE)
                    && files.tree()
                            .update(
                                    JobsConfig.FILE,
                                    content -> JobsConfig.parse(content)
                                            .withoutGuest(guest.id())
                                            .bytes())) {
                log.accept("removed " + guest + " from the backup jobs; its archives remain");
            }
        } catch (HaRefusedException | FormatException e) {
            throw guest.error(Kind.CONFLICT, e);
        } catch (TreeException e) {
            throw GuestFiles.failure(guest, e);
        }
    }
}
