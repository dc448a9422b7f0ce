package org.quorate.clusterfs.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.clusterfs.service.TestNode.done;

import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Each node that has a nearly full tree says so, however it came by it. */
@Timeout(300)
class NearlyFullTest {
    private final Logger logger = Logger.getLogger(ReplicaHost.class.getName());
    private final BlockingQueue<String> warnings = new LinkedBlockingQueue<>();

    @AutoClose
    private final TestNodes nodes = new TestNodes(new FakeGroups());

    @BeforeEach
    void listen() {
        logger.setFilter(record -> {
            var text = new SimpleFormatter().formatMessage(record);
            return !text.contains("nearly full") || warnings.add(text);
        });
    }

    @AfterEach
    void stopListening() {
        logger.setFilter(null);
    }

    @Test
    void whoWritesAndWhoDoesNotSayItWithTheChangeThatReachesTheMark() throws Exception {
        var writer = nodes.start(1);
        nodes.start(2);
        writer.until(told -> told.tree.status().members().size() == 2);
        fill(writer);
        awaitWarning();
        awaitWarning();
    }

    @Test
    void whoTakesItOverSaysIt() throws Exception {
        fill(nodes.start(1));
        awaitWarning();
        nodes.start(2);
        awaitWarning();
    }

    @Test
    void whoStartsWithItSaysIt() throws Exception {
        var node = nodes.start(1);
        fill(node);
        awaitWarning();
        node.close();
        nodes.load(1, node.store);
        awaitWarning();
    }

    /** The last change takes it from 71 to 95 % of its bytes. */
    private static void fill(TestNode node) throws Exception {
        for (int i = 0; i < 4; i++) {
            done(node.tree.create("f" + i));
            done(node.tree.write("f" + i, 0, new byte[1_000_000]));
        }
    }

    private void awaitWarning() throws InterruptedException {
        assertThat(warnings.poll(TestNode.DEADLINE_MILLIS, TimeUnit.MILLISECONDS))
                .contains("4000000 of 4194304 bytes");
    }
}
