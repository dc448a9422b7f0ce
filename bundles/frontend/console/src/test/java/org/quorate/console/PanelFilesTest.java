package org.quorate.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Proxy;
import java.net.URI;
import java.net.URL;
import java.net.URLConnection;
import java.net.URLStreamHandler;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Enumeration;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.osgi.framework.Bundle;
import org.osgi.framework.FrameworkUtil;
import org.osgi.framework.Version;
import org.quorate.panel.Panel;

class PanelFilesTest {
    private final Map<String, String> headers =
            new HashMap<>(Map.of(PanelFiles.MODULE, "panel/main.js", PanelFiles.TITLE, "Backups"));
    private final Map<String, byte[]> entries = new HashMap<>(Map.of(
            "/panel/main.js", new byte[] {1},
            "/panel/lib/", new byte[0],
            "/panel/lib/chart.js", new byte[] {2},
            "/secret.properties", new byte[] {3}));

    private final Bundle bundle = (Bundle) Proxy.newProxyInstance(
            Bundle.class.getClassLoader(),
            new Class<?>[] {Bundle.class},
            (_, method, arguments) -> switch (method.getName()) {
                case "getHeaders" -> FrameworkUtil.asDictionary(headers);
                case "getSymbolicName" -> "com.example.backup";
                case "getVersion" -> new Version(1, 2, 3);
                case "findEntries" -> below((String) arguments[0]);
                default -> throw new UnsupportedOperationException(method.getName());
            });

    private Enumeration<URL> below(String directory) throws IOException {
        var handler = new URLStreamHandler() {
            @Override
            protected URLConnection openConnection(URL location) {
                return new URLConnection(location) {
                    @Override
                    public void connect() {}

                    @Override
                    public InputStream getInputStream() {
                        return new ByteArrayInputStream(entries.get(location.getPath()));
                    }
                };
            }
        };
        var found = new ArrayList<URL>();
        for (var path : entries.keySet()) {
            if (path.startsWith(directory + "/")) {
                found.add(URL.of(URI.create("bundle:" + path), handler));
            }
        }
        return Collections.enumeration(found);
    }

    private PanelFiles read() throws IOException {
        return PanelFiles.of(bundle).orElseThrow();
    }

    @Test
    void aBundleWithoutTheHeadersHasNoPanel() throws IOException {
        headers.clear();
        assertThat(PanelFiles.of(bundle)).isEmpty();
    }

    @Test
    void onlyTheDirectoryOfTheModuleIsServed() throws IOException {
        var files = read();
        assertThat(files.panel())
                .isEqualTo(new Panel("com.example.backup", "1.2.3", "Backups", files.base() + "/main.js", "", "/"));
        assertThat(files.files()).containsOnlyKeys("/main.js", "/lib/chart.js");
        assertThat(files.file(files.base() + "/lib/chart.js")).contains(new byte[] {2});
        assertThat(files.file(files.base() + "/../secret.properties")).isEmpty();
        assertThat(files.file("/panels/other/main.js")).isEmpty();
    }

    @Test
    void theModulesUrlChangesWithAnyFile() throws IOException {
        var before = read().panel().module();
        assertThat(read().panel().module()).isEqualTo(before);
        entries.put("/panel/lib/chart.js", new byte[] {4});
        assertThat(read().panel().module()).isNotEqualTo(before);
    }

    @ParameterizedTest
    @CsvSource({"Sys.Audit, Sys.Audit, /", "VM.Config.Disk /vms/100, VM.Config.Disk, /vms/100"})
    void thePrivilegeHasAnOptionalPath(String header, String privilege, String path) throws IOException {
        headers.put(PanelFiles.PRIVILEGE, header);
        assertThat(read().panel()).extracting(Panel::privilege, Panel::path).containsExactly(privilege, path);
    }

    @ParameterizedTest
    @CsvSource({
        "Quorate-Panel, '', must name a .js",
        "Quorate-Panel, main.js, in a directory",
        "Quorate-Panel, ../panel/main.js, in a directory",
        "Quorate-Panel, panel/missing.js, is not in the JAR file",
        "Quorate-Panel-Title, '', 1 to 40 characters",
        "Quorate-Panel-Title, A title that is far too long for the menu of pages, 1 to 40 characters",
        "Quorate-Panel-Privilege, Sys.Audit on /, optional ACL path"
    })
    void anInvalidHeaderIsNamed(String header, String value, String problem) {
        headers.put(header, value);
        assertThatIOException().isThrownBy(this::read).withMessageContainingAll(header + " ", problem);
    }

    @Test
    void tooManyBytesAreRefused() {
        entries.put("/panel/large.png", new byte[BundleFiles.MAX_MEBIBYTES << 20]);
        assertThatIOException().isThrownBy(this::read).withMessageContaining("16 MiB");
    }

    @Test
    void tooManyFilesAreRefused() {
        for (int i = 0; i < BundleFiles.MAX_FILES; i++) {
            entries.put("/panel/" + i, new byte[0]);
        }
        assertThatIOException().isThrownBy(this::read).withMessageContaining("1000 files");
    }
}
