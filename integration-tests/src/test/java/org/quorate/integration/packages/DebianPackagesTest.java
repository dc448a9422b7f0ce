package org.quorate.integration.packages;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.integration.corosync.Command;
import org.quorate.integration.corosync.Command.Answer;
import org.quorate.integration.nodes.Requires;

/** Checks the packages with lintian, and the apt repository with an apt whose files are all in a temporary directory. */
@Tag("system")
class DebianPackagesTest {
    private static final String OPERATOR = "operator@example.org";

    @TempDir
    Path directory;

    private Path repository;

    @BeforeEach
    void createAKeyring() {
        Requires.programs("apt-ftparchive", "apt-get", "dpkg-deb", "gpg", "gpg-agent");
        repository = directory.resolve("repository");
        Command.of("mkdir", "-m", "700", directory + "/gnupg").output();
    }

    @AfterEach
    void stopItsAgent() {
        if (repository != null) {
            withKeyring("gpgconf", "--kill", "gpg-agent").output();
        }
    }

    @Test
    void lintianFindsNoError() throws IOException {
        Requires.programs("lintian");
        Command.of(
                        "lintian",
                        "--no-cfg",
                        "--fail-on",
                        "error",
                        built("quorate"),
                        built("quorate-compat"),
                        built("quorate-pve"))
                .output();
    }

    @Test
    void aptAcceptsOnlyWhatTheOperatorHasSigned() throws IOException {
        withKeyring("gpg", "--batch", "--passphrase", "", "--quick-generate-key", OPERATOR, "ed25519", "sign")
                .output();
        publish("--key", OPERATOR, repository.toString(), sample("1", "first")).output();
        Files.copy(repository.resolve("quorate-archive-keyring.gpg"), directory.resolve("trusted.gpg"));
        publish("--key", OPERATOR, repository.toString(), sample("2", "second")).output();
        var both = download("sample=1");
        assertThat(both.exitCode()).as(both.output()).isZero();
        assertThat(download("sample").exitCode()).isZero();
        assertThat(directory.resolve("apt/sample_2_all.deb")).hasSameBinaryContentAs(directory.resolve("second.deb"));

        var changed = sample("2", "changed");
        assertRefused(publish("--key", OPERATOR, repository.toString(), changed).run(), "has the same version");
        Files.write(repository.resolve("sample_2_all.deb"), Files.readAllBytes(Path.of(changed)));
        assertRefused(download("sample"), "Hash Sum mismatch");

        publish("--temporary-key", repository.toString(), changed).output();
        assertRefused(download("sample"), "is not signed");
    }

    @Test
    void noRepositoryIsWrittenWithoutAKeyOrFromOtherFiles() throws IOException {
        var sample = sample("1", "first");
        var target = repository.toString();
        assertRefused(publish(target, sample).run(), "give --key KEY");
        assertRefused(publish("--key", OPERATOR, target, sample).run(), "no secret key '" + OPERATOR);
        assertRefused(publish("--temporary-key", target, sample, "pom.xml").run(), "pom.xml is not a Debian package");
        assertThat(repository).doesNotExist();
    }

    private static void assertRefused(Answer answer, String reason) {
        assertThat(answer.output()).contains(reason);
        assertThat(answer.exitCode()).isNotZero();
    }

    private static String built(String name) throws IOException {
        return Packages.newest(Packages.built(), name).toString();
    }

    private String sample(String version, String description) throws IOException {
        var files = directory.resolve(description);
        Files.writeString(Files.createDirectories(files.resolve("DEBIAN")).resolve("control"), """
                Package: sample
                Version: %s
                Architecture: all
                Maintainer: Operator <%s>
                Description: %s
                """.formatted(
                        version, OPERATOR, description));
        Command.of("dpkg-deb", "--nocheck", "--build", files.toString(), files + ".deb")
                .output();
        return files + ".deb";
    }

    private Command publish(String... arguments) {
        return withKeyring(Packages.APT_REPOSITORY, arguments);
    }

    private Command withKeyring(String program, String... arguments) {
        var command = new ArrayList<>(List.of("env", "GNUPGHOME=" + directory + "/gnupg", program));
        command.addAll(List.of(arguments));
        return new Command(command);
    }

    /** Downloads a package as a new client that trusts only {@code trusted.gpg}. */
    private Answer download(String name) {
        return Command.of("sh", "-ec", """
                rm -rf "$0/apt"
                mkdir -p "$0/apt"
                cd "$0/apt"
                mkdir -p etc/apt/apt.conf.d etc/apt/preferences.d var/lib/apt/lists/partial var/cache/apt
                echo "deb [signed-by=$0/trusted.gpg] copy:$0/repository ./" >etc/apt/sources.list
                echo "Dir \\"$PWD/\\"; Dir::State::status \\"/dev/null\\"; APT::Sandbox::User \\"$(id -un)\\";" >apt.conf
                export APT_CONFIG="$PWD/apt.conf" LC_ALL=C
                apt-get --error-on=any update
                apt-get download "$1"
                """, directory.toString(), name).run();
    }
}
