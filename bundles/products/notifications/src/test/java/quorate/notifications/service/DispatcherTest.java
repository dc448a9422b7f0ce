package quorate.notifications.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.events.Severity;
import org.quorate.node.NodeHome;
import org.quorate.node.NodeIdentity;
import org.quorate.plugin.kit.MemoryTree;
import quorate.notifications.config.NotificationConfig;
import quorate.notifications.core.Notification;
import quorate.notifications.core.Topic;
import quorate.notifications.delivery.Receiver;

@Tag("slow")
@Timeout(120)
class DispatcherTest {
    private static final Notification MESSAGE =
            Notification.of("", 0, "title", "text", List.of(new Topic("quorum", Severity.ERROR, "n1", "")));

    @TempDir
    Path home;

    private Site site(Receiver receiver) {
        var tree = new MemoryTree();
        tree.texts()
                .put(
                        NotificationConfig.FILE,
                        "webhook: hook\n method get\n url " + receiver.url()
                                + "\n\nmatcher: default-matcher\n target hook\n");
        tree.setQuorate(false);
        var defaults = (Settings) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {Settings.class},
                (_, method, _) -> method.getDefaultValue());
        return new Site(
                tree,
                new NodeIdentity(1, "n1"),
                new NodeHome(home, home, Optional.empty(), Optional.empty()),
                defaults);
    }

    /** Runs a dispatcher until the receiver has a request, and returns its id. */
    private static @Nullable String run(Site site, Receiver receiver, List<Notification> messages)
            throws InterruptedException {
        var posted = new AtomicBoolean();
        var dispatcher = new Dispatcher(
                site, site.localFile(), () -> true, _ -> _ -> posted.getAndSet(true) ? List.of() : messages);
        try {
            return receiver.requests.take().headers().getFirst("X-Quorate-Notification");
        } finally {
            dispatcher.close();
        }
    }

    @Test
    void aNodeWithoutQuorumRetriesAfterARestart() throws Exception {
        try (var receiver = new Receiver()) {
            receiver.status = 503;
            assertThat(run(site(receiver), receiver, List.of(MESSAGE))).isEqualTo(MESSAGE.id());
            receiver.status = 200;
            assertThat(run(site(receiver), receiver, List.of())).isEqualTo(MESSAGE.id());
        }
    }

    @Test
    void aDamagedFileThatCannotBeReplacedDoesNotStopTheSending() throws Exception {
        Files.createDirectories(home.resolve("state/notifications.json.new"));
        Files.writeString(home.resolve("state/notifications.json"), "{\"outboxes\": [");
        try (var receiver = new Receiver()) {
            assertThat(run(site(receiver), receiver, List.of(MESSAGE))).isEqualTo(MESSAGE.id());
        }
    }
}
