package org.quorate.provisioning.operation;

import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.quorate.input.IoErrors;
import org.quorate.provisioning.Credentials;
import org.quorate.provisioning.ProvisioningException;
import org.quorate.provisioning.guests.FileSet;
import org.quorate.provisioning.guests.ImportPlan;
import org.quorate.provisioning.guests.Inventory;
import org.quorate.provisioning.home.GuestStaging;

/** The steps of {@code --keep-guests} that do not depend on which program replaces the cluster file system. */
record KeptGuests(LocalNode local) {
    static final String IMPORTED = "Its guests, storages and pools are imported.";
    private static final Duration TIMEOUT = Duration.ofSeconds(120);
    private static final Duration TIMEOUT_PER_FILE = Duration.ofMillis(100);
    private static final Duration POLL = Duration.ofMillis(100);

    GuestStaging staging() {
        return new GuestStaging(local.home());
    }

    /** Compares the node's files with those of the cluster. */
    ImportPlan plan(String node, Member.Session member) throws ProvisioningException {
        return ImportPlan.of(node, staging().storedFiles(), inventory(node, member));
    }

    private static Inventory inventory(String node, Member.Session member) throws ProvisioningException {
        var reply = member.api().tryCall("GET", "cluster/config/nodes/" + node + "/inventory", new TreeMap<>());
        if (reply.isPresent()) {
            var found = reply.get().getJsonObject("files");
            var files = new TreeMap<String, String>();
            found.keySet().forEach(path -> files.put(path, found.getString(path)));
            return new Inventory(FileSet.ofTexts(files), texts(reply.get(), "volumes"), texts(reply.get(), "gaps"));
        }
        if (member.credentials().method() == Credentials.Method.TOKEN) {
            throw ProvisioningException.environment(
                    "that node runs an older release, which shows its guests only to a user;"
                            + " join with the password of root@pam instead of a token, or upgrade that node");
        }
        return ApiInventory.read(member.api()::get);
    }

    private static List<String> texts(JsonObject reply, String name) {
        return reply.getJsonArray(name).getValuesAs(JsonString::getString);
    }

    /** Returns whether the last join with guests went through this member. */
    boolean isRepeated(Member member) throws ProvisioningException {
        try {
            return staging().hasTarget(member.host());
        } catch (IOException e) {
            throw failure(e);
        }
    }

    /** Refuses to begin a join while the staged files may be the only copy of a guest. */
    void refuseIfStaged() throws ProvisioningException {
        var staged = staging().staged();
        if (staged.exists()) {
            throw ProvisioningException.environment(JoinOperation.COMMAND + ": " + staged.directory()
                    + " has the guests of an earlier join; start the node, and follow 'quorate doctor'");
        }
    }

    void begin(Member member) throws ProvisioningException {
        try {
            staging().setTarget(member.host());
        } catch (IOException e) {
            throw failure(e);
        }
    }

    /** Waits until the running node has imported the staged files, and fails if it has left some out. */
    void awaitImport() throws ProvisioningException {
        var staged = staging().staged();
        long start = System.nanoTime();
        try {
            var timeout = TIMEOUT.plus(TIMEOUT_PER_FILE.multipliedBy(staged.count()));
            while (staged.isPending()) {
                if (System.nanoTime() - start > timeout.toNanos()) {
                    throw ProvisioningException.environment(JoinOperation.COMMAND
                            + ": the guests are not imported after " + timeout.toSeconds() + " s, and remain in "
                            + staged.directory() + "; the node imports them when it is quorate; see 'quorate doctor'");
                }
                Thread.sleep(POLL);
            }
            var lines = new ArrayList<>(staged.obstacles());
            if (!lines.isEmpty()) {
                lines.add("the node has joined, and imports the rest as soon as that is resolved");
                lines.replaceAll(line -> JoinOperation.COMMAND + ": " + line);
                throw new ProvisioningException(ProvisioningException.ENVIRONMENT, lines);
            }
        } catch (IOException e) {
            throw failure(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw ProvisioningException.environment(JoinOperation.COMMAND + ": interrupted; the import continues");
        }
    }

    ProvisioningException failure(IOException e) {
        return ProvisioningException.environment(
                JoinOperation.COMMAND + ": " + local.home() + ": " + IoErrors.describe(e));
    }
}
