package org.quorate.health.files;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.quorate.health.Finding;
import org.quorate.plugin.kit.MemoryTree;
import org.quorate.spi.files.FileCheck;
import org.quorate.spi.files.FileProblem;
import org.quorate.tree.TreeEntry;
import org.quorate.tree.TreeException;

class FileWatcherTest {
    private final List<TreeEntry> listed = new ArrayList<>();
    private final List<String> checked = new ArrayList<>();
    private final List<String> log = new ArrayList<>();
    private final Queue<Runnable> tasks = new ArrayDeque<>();
    private final MemoryTree tree = new MemoryTree() {
        @Override
        public List<TreeEntry> list(long inode) throws TreeException {
            var children = super.list(inode);
            listed.addAll(children);
            return children;
        }
    };
    private final FileWatcher watcher = new FileWatcher(tree, tasks::add, (_, line) -> log.add(line));

    private void put(String path, String content) {
        tree.texts().put(path, content);
    }

    private void delete(String path) {
        tree.paths().reversed().stream()
                .filter(other -> (other + "/").startsWith(path + "/"))
                .forEach(other -> tree.delete(other).join());
    }

    /** Registers a check that reports each line that begins with "bad", and fails on the content "throw". */
    private void register(String... patterns) {
        watcher.add(patterns[0], new FileCheck() {
            @Override
            public List<String> files() {
                return List.of(patterns);
            }

            @Override
            public List<FileProblem> check(String path, byte[] content) {
                checked.add(path);
                var lines = new String(content, UTF_8).lines().toList();
                if (lines.contains("throw")) {
                    throw new IllegalStateException("secret");
                }
                return IntStream.range(0, lines.size())
                        .filter(index -> lines.get(index).startsWith("bad"))
                        .mapToObj(index -> FileProblem.warning(index + 1, lines.get(index)))
                        .toList();
            }
        });
    }

    private List<String> findings() {
        while (!tasks.isEmpty()) {
            tasks.remove().run();
        }
        return watcher.findings().stream().map(Finding::message).toList();
    }

    @Test
    void aProblemIsLoggedOnceAndListedUntilItIsFixed() {
        put("a.cfg", "good\nbad\u001b");
        register("a.cfg");
        assertThat(findings()).containsExactly("a.cfg: line 2: bad?");
        put("a.cfg", "better\nbad\u001b\nbad too");
        assertThat(findings()).hasSize(2);
        put("a.cfg", "good");
        assertThat(findings()).isEmpty();
        assertThat(log).containsExactly("a.cfg: line 2: bad?", "a.cfg: line 3: bad too", "a.cfg: no problems remain");
    }

    @Test
    void aPatternFollowsDirectoriesThatAppearAndDisappear() {
        register("nodes/*/lxc/*.conf");
        assertThat(findings()).isEmpty();
        put("nodes/a/lxc/100.conf", "bad");
        put("nodes/a/lxc/100.conf.tmp", "bad");
        put("nodes/b/lxc/101.conf", "bad");
        assertThat(findings())
                .containsExactly("nodes/a/lxc/100.conf: line 1: bad", "nodes/b/lxc/101.conf: line 1: bad");
        delete("nodes/a");
        assertThat(findings()).hasSize(1);
        delete("nodes/b/lxc/101.conf");
        assertThat(findings()).isEmpty();
    }

    @Test
    void onlyChangedDirectoriesAreListedAndOnlyChangedFilesAreChecked() {
        put("nodes/a/lxc/100.conf", "");
        put("nodes/b/lxc/101.conf", "");
        put("nodes/b/lxc/102.conf", "");
        register("nodes/*/lxc/*.conf");
        findings();
        listed.clear();
        checked.clear();
        put("nodes/a/lrm_status", "");
        put("nodes/b/lxc/102.conf", "good");
        assertThat(tasks).hasSize(1);
        findings();
        assertThat(listed).extracting(TreeEntry::name).doesNotContain("100.conf");
        assertThat(checked).containsExactly("nodes/b/lxc/102.conf");
    }

    @Test
    void outputIsBoundedAndManyFilesDoNotHideAnother() {
        IntStream.range(0, 50).forEach(id -> put("guests/" + id, "bad\n".repeat(100)));
        put("z.cfg", "bad" + "x".repeat(10_000));
        register("guests/*", "z.cfg");
        var findings = findings();
        assertThat(findings).hasSize(FileReport.MAX_FINDINGS + 1);
        assertThat(findings.getFirst()).startsWith("z.cfg").hasSizeLessThan(500);
        assertThat(findings.getLast()).endsWith("not shown: " + (5001 - FileReport.MAX_FINDINGS));
        assertThat(log).hasSize(ProblemLog.MAX_LINES + 1);
    }

    @Test
    void aFailingCheckAffectsOnlyItsFile() {
        put("a.cfg", "throw");
        put("b.cfg", "bad");
        register("a.cfg", "b.cfg");
        register("/invalid");
        assertThat(findings()).hasSize(2).noneMatch(text -> text.contains("secret"));
        assertThat(findings().getFirst()).contains("a.cfg", "failed to check");
    }

    @Test
    void removingACheckDropsItsFindingsAndWatches() {
        put("nodes/a/x", "bad");
        register("nodes/*/x");
        assertThat(findings()).hasSize(1);
        watcher.remove("nodes/*/x");
        assertThat(findings()).isEmpty();
        assertThat(tree.watched()).isEmpty();
    }
}
