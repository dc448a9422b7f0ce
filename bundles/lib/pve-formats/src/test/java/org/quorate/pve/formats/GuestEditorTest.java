package org.quorate.pve.formats;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;

class GuestEditorTest {
    private static final String FILE = "#old\ncores:  2\nfuture: x\nmemory: 64\n\n[snap]\ncores: 1\nname: then\n";

    private final GuestEditor editor = new GuestEditor("100.conf", GuestType.QEMU, FILE.getBytes(UTF_8));

    private String text() {
        return new String(editor.bytes(), UTF_8);
    }

    @Test
    void keepsUntouchedLinesAndSnapshots() throws Exception {
        editor.set("name", "now");
        editor.set("acpi", "yes");
        editor.remove("memory");
        assertThat(text())
                .isEqualTo("#old\nacpi: 1\ncores:  2\nfuture: x\nname: now\n\n[snap]\ncores: 1\nname: then\n");
        assertThat(editor.config().dropped()).containsOnlyKeys("future");
    }

    @Test
    void revertingAllPendingChangesRestoresTheFile() throws Exception {
        editor.setPending("cores", "4");
        editor.deletePending("memory", false);
        editor.deletePending("ide0", true);
        assertThat(text()).contains("memory: 64\n\n[PENDING]\ncores: 4\ndelete: !ide0,memory\n\n[snap]");
        List.of("memory", "cores", "ide0").forEach(editor::revert);
        assertThat(text()).isEqualTo(FILE);
    }

    @Test
    void aValueNeverAddsALine() throws Exception {
        for (var value : List.of("a\nargs: x", "a\r[snap]", "a\u0085b", "a\u2028b", "a\0")) {
            assertThatThrownBy(() -> editor.set("name", value)).isInstanceOf(FormatException.class);
            assertThatThrownBy(() -> editor.setPending("name", value)).isInstanceOf(FormatException.class);
            assertThatThrownBy(() -> editor.deletePending(value, false)).isInstanceOf(FormatException.class);
        }
        assertThat(text()).isEqualTo(FILE);
        editor.set("description", "one\n[two]\nargs: three");
        editor.set("tags", "[x]");
        assertThat(editor.config().current().description()).isEqualTo("one\n[two]\nargs: three");
        assertThat(editor.config().current().values()).containsOnlyKeys("cores", "memory", "tags");
        assertThat(editor.config().snapshots()).containsOnlyKeys("snap");
    }

    @Test
    void replacesAllDuplicatesOfAKey() throws Exception {
        var container = new GuestEditor("1.conf", GuestType.LXC, "swap: 1\nswap: 2\nlxc.a = b".getBytes(UTF_8));
        container.set("swap", "3");
        container.set("tty", "1");
        container.setPending("memory", "16");
        assertThat(new String(container.bytes(), UTF_8))
                .isEqualTo("swap: 3\ntty: 1\nlxc.a = b\n\n[pve:pending]\nmemory: 16\n");
    }
}
