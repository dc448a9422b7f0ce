package org.quorate.clusterfs.service;

import java.util.ArrayList;
import java.util.List;

/** The nodes of one test, which end together. */
final class TestNodes implements AutoCloseable {
    private final FakeGroups medium;
    private final List<TestNode> nodes = new ArrayList<>();

    TestNodes(FakeGroups medium) {
        this.medium = medium;
    }

    /** A fresh node that is quorate and in the group. */
    TestNode start(int id) {
        return add(TestNode.start(id, medium));
    }

    /** A node that has read this store, without quorum and outside the group. */
    TestNode load(int id, FakeStore store) {
        return add(new TestNode(id, medium, store, TestNode.DEADLINE_MILLIS));
    }

    TestNode add(TestNode node) {
        nodes.add(node);
        return node;
    }

    @Override
    public void close() {
        nodes.forEach(TestNode::close);
    }
}
