package org.quorate.rest.response;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.rest.resource.ClusterResource;
import org.quorate.rest.resource.NodeResource;

class IndexRoutesTest {
    private static List<IndexEntry> below(String prefix) throws Exception {
        return ReplySchemaTest.routes().keySet().stream()
                .map(route -> route.split(" ", 2)[1])
                .filter(path -> path.startsWith(prefix))
                .map(path -> path.substring(prefix.length()).split("/", 2)[0])
                .distinct()
                .map(IndexEntry::new)
                .toList();
    }

    @Test
    void theIndexOfANodeHasEveryRouteBelowIt() throws Exception {
        assertThat(new NodeResource().index("n1")).containsExactlyInAnyOrderElementsOf(below("nodes/{node}/"));
    }

    @Test
    void theIndexOfTheClusterHasEveryRouteBelowIt() throws Exception {
        var constructor = ClusterResource.class.getConstructors()[0];
        var cluster = (ClusterResource) constructor.newInstance(new Object[constructor.getParameterCount()]);
        assertThat(cluster.index()).containsExactlyInAnyOrderElementsOf(below("cluster/"));
    }
}
