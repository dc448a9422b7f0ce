package org.quorate.integration.layers;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.Manifest;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The products in {@code bundles/products} use only what a vendor can use. */
@Tag("slow")
class ShippedProductsTest {
    private static final Path BUNDLES = Path.of("../bundles");
    private static final JavaClasses NOTIFICATIONS =
            new ClassFileImporter().importPath(BUNDLES.resolve("products/notifications/target/classes"));

    @Test
    void theNotificationsUseOnlyThePublicPackagesOfTheSdk() throws IOException {
        var exported = new ArrayList<String>();
        for (var bundle : List.of("contract/api", "contract/spi", "lib/pve-formats")) {
            try (var in = Files.newInputStream(BUNDLES.resolve(bundle + "/target/classes/META-INF/MANIFEST.MF"))) {
                var header = new Manifest(in).getMainAttributes().getValue("Export-Package");
                Stream.of(header.replaceAll("\"[^\"]*\"", "").split(","))
                        .filter(clause -> !clause.contains("x-internal"))
                        .forEach(clause -> exported.add(clause.split(";", 2)[0]));
            }
        }
        assertThat(exported).contains("org.quorate.pve.formats").doesNotContain("org.quorate.pve.edit");
        noClasses()
                .should()
                .dependOnClassesThat(resideInAnyPackage("org.quorate..")
                        .and(resideInAnyPackage(exported.toArray(String[]::new)).negate()))
                .check(NOTIFICATIONS);
    }

    @Test
    void theirCoreHasNoIoThreadsOrClocks() {
        var core = noClasses().that().resideInAPackage("quorate.notifications.core");
        core.should()
                .dependOnClassesThat()
                .haveNameMatching(
                        "java\\.(io|net|nio\\.(file|channels)|util\\.concurrent)\\..*|java\\.lang\\.(System|Thread|Process).*|java\\.time\\.Clock"
                                + "|quorate\\.notifications\\.(?!core).*|org\\.quorate\\.((?!events|health).*|.*\\.(EventLog|EventFeed|Health))")
                .check(NOTIFICATIONS);
        core.should().callMethod(Instant.class, "now").check(NOTIFICATIONS);
    }
}
