package org.quorate.fence.service;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.quorate.fence.FenceAdministration.Draft;
import org.quorate.fence.FenceAdministration.DraftDevices;
import org.quorate.fence.FenceChange;
import org.quorate.fence.FenceEdit;
import org.quorate.fence.FenceRefusedException;
import org.quorate.fence.config.ConfigLines;
import org.quorate.fence.config.ConfigText;
import org.quorate.fence.config.FenceConfigException;
import org.quorate.fence.service.Review.Tests;
import org.quorate.plugin.PluginStatus;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeError;
import org.quorate.tree.TreeException;

/** The staged change of the fence configuration. Thread safe. */
final class Staging {
    static final String PATH = FenceFile.PATH + ".new";

    /** The lock that {@link ClusterTree#update} takes for both files. */
    private static final String LOCK = "domain-ha";

    private static final Duration LOCK_TIMEOUT = Duration.ofSeconds(10);

    private final ClusterTree tree;
    private final Devices devices;
    private final KnownNames names;
    private final String self;
    private final AgentCoverage coverage;

    /** Returns the HA services that may be running on a node. */
    private final Function<String, List<String>> services;

    /** A file as it was read; a missing one is empty. */
    private record Snapshot(long version, String text) {
        boolean exists() {
            return version != FenceFile.MISSING;
        }
    }

    /** Secrets count only together with a staged file. */
    private record Files(Snapshot active, Snapshot staged, Snapshot stagedSecrets) {
        /** Returns the file that an edit starts from. */
        Snapshot draft() {
            return staged.exists() ? staged : active;
        }

        StagedSecrets secrets() {
            return staged.exists() ? StagedSecrets.parse(stagedSecrets.text()) : StagedSecrets.NONE;
        }

        /** Not a hash of the content, which would allow guessing a password. */
        String revision() {
            return Math.max(0, active.version()) + "-"
                    + Math.max(0, Math.max(staged.version(), stagedSecrets.version()));
        }
    }

    private interface Change {
        void apply(Files files) throws FenceRefusedException, TreeException, InterruptedException;
    }

    Staging(
            ClusterTree tree,
            Devices devices,
            KnownNames names,
            String self,
            Function<String, List<String>> services,
            Supplier<List<PluginStatus>> plugins) {
        this.coverage = new AgentCoverage(devices.agents(), names, self, plugins);
        this.tree = tree;
        this.devices = devices;
        this.names = names;
        this.self = self;
        this.services = services;
    }

    List<String> configuration() throws FenceRefusedException, InterruptedException {
        var text = new ConfigText(read(FenceFile.PATH).text());
        return text.masked(publicKeys(text));
    }

    Draft draft() throws FenceRefusedException {
        var files = read();
        return new Draft(files.draft().text(), files.revision());
    }

    DraftDevices devices() throws FenceRefusedException, InterruptedException {
        var files = read();
        try {
            var editor = new DeviceEditor(
                    tree, devices, names, new ConfigLines(files.draft().text()), files.secrets());
            return new DraftDevices(editor.list(), files.revision(), "");
        } catch (FenceConfigException e) {
            return new DraftDevices(List.of(), files.revision(), unparsable(files, e));
        }
    }

    private static String unparsable(Files files, FenceConfigException e) {
        return (files.staged().exists() ? PATH : FenceFile.PATH) + ": " + e.getMessage()
                + "; correct the text of the file first";
    }

    /** Computes the edit before it takes the lock, because an agent can be slow to describe itself. */
    void edit(FenceEdit edit, Optional<String> revision) throws FenceRefusedException, InterruptedException {
        var files = readCurrent(PATH, revision);
        ConfigLines lines;
        try {
            lines = new ConfigLines(files.draft().text());
        } catch (FenceConfigException e) {
            throw new FenceRefusedException(unparsable(files, e));
        }
        var editor = new DeviceEditor(tree, devices, names, lines, files.secrets());
        try {
            editor.apply(edit);
            var text = lines.text();
            change(PATH, Optional.of(files.revision()), _ -> write(text, editor.secrets()));
        } catch (FenceConfigException e) {
            throw new FenceRefusedException(PATH + " was not changed: " + e.getMessage());
        }
    }

    void stage(String content, Optional<String> revision) throws FenceRefusedException, InterruptedException {
        change(PATH, revision, files -> write(content, files.secrets()));
    }

    private void write(String content, StagedSecrets secrets) throws TreeException, InterruptedException {
        secrets.stage(tree);
        tree.makeFolders("ha");
        ClusterTree.await(tree.put(PATH, content.getBytes(UTF_8)));
    }

    void discard(Optional<String> revision) throws FenceRefusedException, InterruptedException {
        change(PATH, revision, files -> {
            requireStaged(files);
            StagedSecrets.NONE.stage(tree);
            ClusterTree.await(tree.delete(PATH));
        });
    }

    FenceChange pending(Tests tests) throws FenceRefusedException, InterruptedException {
        return review(read(), tests);
    }

    /** Activates the text that was tested, rather than renaming a file that an editor may be writing. */
    FenceChange commit(Optional<String> revision, boolean force) throws FenceRefusedException, InterruptedException {
        var tested = readCurrent(FenceFile.PATH, revision);
        requireStaged(tested);
        var change = review(tested, force ? Tests.ADVISORY : Tests.REQUIRED);
        if (!change.problems().isEmpty()) {
            throw new FenceRefusedException(
                    "the change was not committed, and " + FenceFile.PATH + " stays active:\n"
                            + String.join("\n", change.problems())
                            + (change.tests().isEmpty()
                                    ? ""
                                    : "\nCorrect the configuration. Use --force only if it is correct and a device is temporarily unreachable."));
        }
        change(FenceFile.PATH, Optional.of(tested.revision()), _ -> {
            tested.secrets().store(tree); // a new device never lacks its password
            ClusterTree.await(tree.put(FenceFile.PATH, tested.staged().text().getBytes(UTF_8)));
            tested.secrets().deleteRemoved(tree);
            removeCommitted(tested.staged());
        });
        var now = read();
        return new FenceChange(
                now.staged().exists(),
                now.revision(),
                change.difference(),
                List.of(),
                change.warnings(),
                change.tests());
    }

    private void removeCommitted(Snapshot staged) throws FenceRefusedException, InterruptedException {
        try {
            StagedSecrets.NONE.stage(tree);
            if (read(PATH).equals(staged)) {
                ClusterTree.await(tree.delete(PATH));
            }
        } catch (TreeException e) {
            throw new FenceRefusedException("the change was committed, but " + PATH + " could not be removed: "
                    + e.getMessage() + "; run 'quorate fence discard'");
        }
    }

    private FenceChange review(Files files, Tests tests) throws InterruptedException {
        var review = new Review(
                new Devices(
                        new FenceFile(tree, files.secrets()), devices.agents(), devices.timeout(), devices.member()),
                names,
                self);
        if (!files.staged().exists()) {
            return review.result(false, files.revision(), List.of());
        }
        review.checkServiceHosts(files.active().text(), files.staged().text(), services, tests);
        review.run(files.staged().text(), tests);
        review.checkAgents(coverage);
        var before = new ConfigText(files.active().text());
        var after = new ConfigText(files.staged().text());
        var difference = new ArrayList<>(before.differenceTo(after, publicKeys(before, after)));
        difference.addAll(files.secrets().difference());
        return review.result(true, files.revision(), difference);
    }

    /** Shows a value if an agent of that name declares the parameter, and none declares it secret. */
    private ConfigText.PublicKeys publicKeys(ConfigText... texts) throws InterruptedException {
        var declared = new HashMap<String, List<Declaration>>();
        for (var text : texts) {
            for (var agent : text.agents()) {
                declared.put(agent, devices.agents().declarations(agent, devices.timeout()));
            }
        }
        return (agent, key) -> {
            var secret = declared.getOrDefault(agent, List.of()).stream()
                    .flatMap(declaration -> declaration.isSecret(key).stream())
                    .toList();
            return !secret.isEmpty() && !secret.contains(true);
        };
    }

    private void change(String path, Optional<String> revision, Change change)
            throws FenceRefusedException, InterruptedException {
        try (var _ = tree.lock(LOCK, LOCK_TIMEOUT)) {
            ClusterTree.await(tree.sync());
            var files = read();
            requireRevision(files, revision);
            change.apply(files);
        } catch (TreeException e) {
            throw failed(path, e);
        }
    }

    private static FenceRefusedException failed(String path, TreeException e) {
        return new FenceRefusedException(e.whileChanging(path).getMessage()
                + (e.mayHaveBeenApplied() ? "; " + path + " may have changed, so run 'quorate fence pending'" : ""));
    }

    private static void requireRevision(Files files, Optional<String> revision) throws FenceRefusedException {
        if (revision.isPresent() && !revision.get().equals(files.revision())) {
            throw new FenceRefusedException(
                    FenceFile.PATH + " or " + PATH
                            + " was changed meanwhile, so nothing was done; review the change with 'quorate fence pending', then try again");
        }
    }

    private static void requireStaged(Files files) throws FenceRefusedException {
        if (!files.staged().exists()) {
            throw new FenceRefusedException("no change is staged; write the new configuration to " + PATH);
        }
    }

    /** Reads the files with all changes that any node has made, in preparation for a change of {@code path}. */
    private Files readCurrent(String path, Optional<String> revision)
            throws FenceRefusedException, InterruptedException {
        try {
            ClusterTree.await(tree.sync());
        } catch (TreeException e) {
            throw failed(path, e);
        }
        var files = read();
        requireRevision(files, revision);
        return files;
    }

    private Files read() throws FenceRefusedException {
        return new Files(read(FenceFile.PATH), read(PATH), read(StagedSecrets.PATH));
    }

    /** Reads the version first, so that a concurrent write makes the snapshot outdated rather than wrong. */
    private Snapshot read(String path) throws FenceRefusedException {
        try {
            return new Snapshot(tree.entry(path).version(), new String(tree.content(path), UTF_8));
        } catch (TreeException e) {
            if (e.error() == TreeError.ENOENT) {
                return new Snapshot(FenceFile.MISSING, "");
            }
            throw new FenceRefusedException(path + " cannot be read: " + e.getMessage());
        }
    }
}
