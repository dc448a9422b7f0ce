package com.example.leaks;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.quorum.QuorumListener;
import org.quorate.quorum.QuorumStatus;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeException;
import org.quorate.tree.TreeListener;

/** A careless plugin: it closes neither its lock nor its watch, and all its callbacks block until they are interrupted. */
@Component(immediate = true, property = "org.quorate.prompt:Boolean=true")
public final class Forgetful implements TreeListener, QuorumListener {
    @Activate
    public Forgetful(@Reference ClusterTree tree) throws TreeException, InterruptedException {
        tree.lock("forgotten", Duration.ofSeconds(30));
        tree.watch("", Forgetful::block);
    }

    private static void block() {
        try {
            new CountDownLatch(1).await();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void quorumChanged(QuorumStatus status) {
        block();
    }

    @Override
    public void changed(long inode) {
        block();
    }

    @Override
    public void nameChanged(long parentInode, String name) {
        block();
    }

    @Override
    public void allChanged() {
        block();
    }
}
