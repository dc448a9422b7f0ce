package org.quorate.pve.view;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.plugin.kit.MemoryTree;
import org.quorate.pve.formats.GuestConfig;
import org.quorate.pve.formats.GuestType;
import org.quorate.tree.ClusterTree;

class ClusterViewTest {
    private static final String VM = "nodes/n1/qemu-server/100.conf";

    private final MemoryTree tree = new MemoryTree();
    private final Map<String, String> files = tree.texts();

    private GuestIndex guests() {
        return ClusterView.of(tree).guests();
    }

    private Map<Long, GuestConfig> parsed() {
        return guests().all().stream().collect(Collectors.toMap(GuestEntry::id, GuestEntry::config));
    }

    @Test
    void aChangeParsesOnlyTheChangedFile() throws Exception {
        for (int id = 100; id < 5100; id++) {
            files.put(GuestType.QEMU.path("n" + id % 3, id), "name: vm" + id + "\n");
        }
        var before = parsed();
        var index = guests();
        files.put("nodes/n1/lrm_status", "{}");
        assertThat(guests()).isSameAs(index);

        files.put(VM, "name: changed\n");
        ClusterTree.await(tree.touch(GuestType.QEMU.path("n2", 101), 7));

        var after = parsed();
        assertThat(after).hasSize(5000);
        assertThat(after.keySet().stream().filter(id -> !Objects.equals(after.get(id), before.get(id))))
                .containsExactly(100L);
        assertThat(index.find(100).orElseThrow().config().name()).contains("vm100");
        assertThat(guests().find(100).orElseThrow().config().name()).contains("changed");
    }

    @Test
    void aFileIsParsedOnceForEachContent() throws Exception {
        var parses = new ArrayList<String>();
        var file = new ParsedFile<>("a", content -> parses.add(new String(content, UTF_8)));
        for (var text : List.of("", "one", "one", "two", "")) {
            if (text.isEmpty()) {
                files.remove("a");
            } else {
                files.put("a", text);
            }
            file.in(tree.snapshot());
            files.put("b", text);
            file.in(tree.snapshot());
        }
        assertThat(parses).containsExactly("", "one", "two", "");
    }

    @Test
    void allViewsShareTheParsedFilesButEachKeepsItsMoment() {
        files.put("user.cfg", "pool:shop::100::\n");
        files.put("storage.cfg", "dir: a\n\tpath /a\n");
        var old = ClusterView.of(tree);
        var pools = old.pools();
        var storages = old.storages();
        files.put(VM, "");
        assertThat(ClusterView.of(tree).pools()).isSameAs(pools);
        assertThat(ClusterView.of(tree).storages()).isSameAs(storages);

        files.put("user.cfg", "pool:lab::100::\n");
        assertThat(ClusterView.of(tree).pools().byGuest()).containsEntry(100L, "lab");
        assertThat(guests().all()).hasSize(1);
        assertThat(old.pools().byGuest()).containsEntry(100L, "shop");
        assertThat(old.guests().all()).isEmpty();
    }

    /** As after a merge or a restore, which replace the file system with one that has used the same versions. */
    @Test
    void anotherFileSystemWithTheSameVersionsIsNotTakenForTheSame() {
        var clock = InstantSource.fixed(Instant.EPOCH);
        for (var name : List.of("a", "b")) {
            var other = new MemoryTree(clock);
            other.texts().put(VM, "name: " + name + "\n");
            other.texts().put("user.cfg", "pool:" + name + ":::\n");
            var view = ClusterView.of(other);
            assertThat(view.guests().find(100).orElseThrow().config().name()).contains(name);
            assertThat(view.pools().byName()).containsOnlyKeys(name);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theIndexEqualsTheFilesAfterAnySequenceOfChanges(boolean copied) throws Exception {
        var source = (ClusterTree) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {ClusterTree.class},
                (proxy, method, arguments) -> copied && method.getName().equals("snapshot")
                        ? InvocationHandler.invokeDefault(proxy, method)
                        : method.invoke(tree, arguments));
        var random = new Random(7);
        Supplier<String> path = () -> "nodes/n" + random.nextInt(3) + (random.nextBoolean() ? "/lxc/" : "/qemu-server/")
                + (100 + random.nextInt(12)) + (random.nextInt(4) == 0 ? ".conf.tmp" : ".conf");
        for (int step = 0; step < 3000; step++) {
            var target = path.get();
            tree.makeFolders(target.substring(0, target.lastIndexOf('/')));
            var content = ("cores: " + step + "\n").getBytes(UTF_8);
            var _ = switch (random.nextInt(5)) { // the file system refuses many of these
                case 0 -> tree.delete(target);
                case 1 -> tree.rename(path.get(), target);
                case 2 -> tree.write(target, 0, content);
                case 3 -> tree.truncate(target, 0);
                default -> tree.put(target, content);
            };
            if (random.nextInt(3) == 0) {
                var expected = new TreeMap<>(files);
                expected.keySet().removeIf(name -> !name.endsWith(".conf"));
                assertThat(ClusterView.of(source).guests().all().stream()
                                .collect(Collectors.toMap(
                                        guest -> guest.type().path(guest.node(), guest.id()),
                                        guest -> new String(guest.file().content(), UTF_8))))
                        .isEqualTo(expected);
            }
        }
        assertThat(guests().all()).isNotEmpty();
    }

    @Test
    void aStrayCopyNeverHidesTheGuest() {
        files.put("nodes/n2/qemu-server/100.conf", "");
        files.put("nodes/n1.old/qemu-server/100.conf", "");
        files.put("nodes/n3.old/qemu-server/100.conf", "");
        files.put("nodes/n1/qemu-server/0100.conf", "");
        files.put("nodes/n1/openvz/101.conf", "");
        files.put("nodes/node_4/lxc/102.conf", "");

        assertThat(guests().locations(GuestType.QEMU)).isEqualTo(Map.of("100", "n2"));
        assertThat(guests().locations(GuestType.LXC)).isEqualTo(Map.of("102", "node_4"));
        assertThat(guests().on("n1")).isEmpty();
        assertThat(guests().files(100)).hasSize(4);
        assertThat(guests().files())
                .filteredOn(GuestEntry::isListed)
                .extracting(GuestEntry::id)
                .containsExactly(100L, 101L);
    }

    @Test
    void everySectionAndInvalidLineCanNameAVolume() {
        files.put(
                VM,
                "\uFEFFscsi0: a1:x.raw,shared=yes\r\n#scsi1: a1:note\r\nscis2 = file=a1:typo\r\nscsi3:\u00A0a1:pasted\u200B,size=1M\r\n[old]\r\nmp0: /srv/a,b\r\nlock: migrate\r\n");
        var lines = guests().find(100).orElseThrow().lines();
        assertThat(lines.references())
                .containsExactly(
                        new VolumeReference("scsi0", "a1:x.raw", "a1", true),
                        new VolumeReference("scis2", "a1:typo", "a1", false),
                        new VolumeReference("scsi3", "a1:pasted", "a1", false),
                        new VolumeReference("mp0", "/srv/a", "", false),
                        new VolumeReference("mp0", "/srv/a,b", "", false));
        assertThat(lines.locks()).containsExactly("migrate");
    }
}
