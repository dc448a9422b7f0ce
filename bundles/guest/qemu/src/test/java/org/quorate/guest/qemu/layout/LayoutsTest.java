package org.quorate.guest.qemu.layout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.quorate.guest.qemu.config.Layout.PROXMOX;
import static org.quorate.guest.qemu.config.Layout.RELEASE_0_2;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.quorate.events.Event;
import org.quorate.events.EventLog;
import org.quorate.events.Occurrence;
import org.quorate.events.Severity;
import org.quorate.events.Timeline;
import org.quorate.guest.GuestSpec;
import org.quorate.guest.qemu.config.Layout;
import org.quorate.plugin.kit.MemoryTree;

class LayoutsTest {
    private static final String RECORD = "qemu-layout/100";

    private final Map<String, String> settings = new HashMap<>();
    private final List<Timeline.Entry> events = new ArrayList<>();
    private final List<Timeline.Source> sources = new ArrayList<>();
    private final List<String> log = new ArrayList<>();
    private int now;

    private final MemoryTree tree = new MemoryTree(() -> Instant.ofEpochSecond(now));
    private final Layouts layouts =
            new Layouts(tree, fake(EventLog.class, (_, _, _) -> new Timeline(events, List.of(), sources, false)));

    LayoutsTest() {
        newIdentity();
    }

    private static <T> T fake(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }

    private void newIdentity() {
        settings.put("smbios1", "uuid=" + UUID.randomUUID());
        settings.put("vmgenid", UUID.randomUUID().toString());
        settings.put("net0", "virtio=02:00:00:00:00:01,bridge=vmbr0");
    }

    private void happen(String... names) {
        for (var name : names) {
            now += 10;
            var time = Instant.ofEpochSecond(now);
            var what = Occurrence.of("guest." + name, Severity.INFO, name).with("guest", 100);
            events.add(new Timeline.Entry(time, new Event("e" + now, time, 0, 0, "n1", what)));
        }
    }

    private Layout launch(Optional<Layout> incoming) throws Exception {
        return layouts.forLaunch(new GuestSpec(100, settings, List.of(), Map.of()), incoming, log::add);
    }

    private Layout start() throws Exception {
        var layout = launch(Optional.empty());
        happen("started");
        return layout;
    }

    @Test
    void findsTheLayoutForACopyWithoutRecordingIt() throws Exception {
        var guest = new GuestSpec(100, settings, List.of(), Map.of());
        assertThat(layouts.find(guest)).isEmpty();
        happen("started");
        assertThat(layouts.find(guest)).contains(Layout.RELEASE_0_2);
        assertThat(tree.has(RECORD)).isFalse();
    }

    @Test
    void anImportedVmIsNotMistakenForAnOldOneAfterItsFirstRun() throws Exception {
        assertThat(start()).isEqualTo(PROXMOX);
        assertThat(start()).isEqualTo(PROXMOX);
        assertThat(log).isEmpty();
    }

    @Test
    void theRecordOutlastsTheEventsAndChangesOfTheIdentity() throws Exception {
        happen("created", "started");
        assertThat(start()).isEqualTo(RELEASE_0_2);
        events.clear();
        settings.put("vmgenid", UUID.randomUUID().toString());
        assertThat(start()).isEqualTo(RELEASE_0_2);
        settings.put("smbios1", "uuid=" + UUID.randomUUID());
        assertThat(start()).isEqualTo(RELEASE_0_2);
    }

    @Test
    void aReusedIdInheritsNothing() throws Exception {
        happen("created", "started");
        assertThat(start()).isEqualTo(RELEASE_0_2);
        newIdentity();
        assertThat(start()).as("a file that was replaced by hand").isEqualTo(PROXMOX);
        newIdentity();
        happen("destroyed", "created", "started");
        assertThat(start()).as("created and run by release 0.2.0").isEqualTo(RELEASE_0_2);
        settings.put("meta", "ctime=5");
        happen("destroyed", "created");
        assertThat(start()).as("created with the same UUIDs").isEqualTo(PROXMOX);
    }

    @Test
    void aMigrationRecordsItsLayoutButDoesNotReplaceARecord() throws Exception {
        assertThat(launch(Optional.of(RELEASE_0_2))).isEqualTo(RELEASE_0_2);
        assertThat(start()).isEqualTo(RELEASE_0_2);
        tree.texts().put(RECORD, "proxmox\n");
        assertThat(launch(Optional.of(RELEASE_0_2))).isEqualTo(RELEASE_0_2);
        assertThat(start()).isEqualTo(PROXMOX);
    }

    @Test
    void reportsMissingEvidenceAndAnInvalidRecord() throws Exception {
        sources.add(new Timeline.Source("n2", false, Duration.ZERO, "offline"));
        assertThat(start()).isEqualTo(PROXMOX);
        assertThat(log).singleElement().asString().contains("n2 did not answer", RECORD);
        tree.texts().put(RECORD, "0.3");
        assertThatThrownBy(this::start).hasMessageContaining("write proxmox or 0.2");
    }
}
