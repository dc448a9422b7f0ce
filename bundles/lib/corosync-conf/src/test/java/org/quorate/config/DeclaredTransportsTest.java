package org.quorate.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DeclaredTransportsTest {
    private static final DeclaredTransports ONE_ENCRYPTED_LINK = DeclaredTransports.NONE.withBundle(
            "a.jar",
            "osgi.service;objectClass:List<String>=\"a.B,c.D\";uses:=\"a,c\", org.quorate.transport;name=\"quic\";maxLinks:Long=1;"
                    + "encryption=true; compression=\"false\",other;name=quic;encryption=false");

    private static String file(String totem) {
        return TestFiles.cluster("transport: quic\n" + totem, "", "");
    }

    private static String withSecondLink(String text) {
        return text.replaceAll("ring0_addr: 10.0.0.(.)", "$0\nring1_addr: 10.1.0.$1");
    }

    private static List<String> problems(String text, DeclaredTransports transports) {
        try {
            ClusterConfig.parse(text, "c", transports);
            return List.of();
        } catch (ConfigurationException e) {
            return e.problems().stream().map(Problem::toString).toList();
        }
    }

    @Test
    void aSupportedFileHasNoWarningAndTheSameMeaning() throws Exception {
        var config = ClusterConfig.parse(file("secauth: on"), "c", ONE_ENCRYPTED_LINK);
        assertThat(config.warnings()).isEmpty();
        assertThat(config.totem())
                .isEqualTo(ClusterConfig.parse(file("secauth: on"), "c").totem());
    }

    @Test
    void everyUnsupportedFeatureIsReportedAtItsLine() {
        assertThat(problems(withSecondLink(file("secauth: on\nknet_compression_model: lz4")), ONE_ENCRYPTED_LINK))
                .satisfiesExactly(
                        links -> assertThat(links)
                                .contains("c:3", "supports only link 0, as a.jar declares", "remove ring1_addr"),
                        compression -> assertThat(compression)
                                .contains("c:5", "needs compression, which transport quic of a.jar"));
    }

    @Test
    void anUndeclaredTransportIsNotRestricted() throws Exception {
        var text = withSecondLink(file("secauth: on")).replace("quic", "older");
        assertThat(ClusterConfig.parse(text, "c", ONE_ENCRYPTED_LINK).warnings())
                .singleElement()
                .asString()
                .contains("is none of knet, udpu and udp, which");
    }

    @Test
    void oneBundleMustSupportTheWholeFile() {
        var both = ONE_ENCRYPTED_LINK.withBundle("b.jar", "org.quorate.transport;name=quic;encryption=false");
        assertThat(problems(withSecondLink(file("")), both)).isEmpty();
        assertThat(problems(file("secauth: on"), both)).isEmpty();
        assertThat(problems(withSecondLink(file("secauth: on")), both)).hasSize(1);
    }

    @Test
    void anInvalidDeclarationAffectsOnlyItsTransport() {
        var invalid = DeclaredTransports.NONE.withBundle("b.jar", "org.quorate.transport;name=quic;encryption=no");
        assertThat(problems(file(""), invalid))
                .singleElement()
                .asString()
                .contains("has an invalid declaration in b.jar");
        assertThat(problems(TestFiles.cluster("", "", ""), invalid)).isEmpty();
    }

    @Test
    void corruptJarsAndMissingDirectoriesDeclareNothing(@TempDir Path directory) throws Exception {
        Files.writeString(directory.resolve("partial.jar"), "PK");
        assertThat(ONE_ENCRYPTED_LINK
                        .withDirectory(directory)
                        .withDirectory(directory.resolve("missing"))
                        .named("quic"))
                .hasSize(1);
    }
}
