package org.quorate.rest.plugin;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BuiltInRoutesTest {
    private final BuiltInRoutes routes = new BuiltInRoutes(List.of(Version.class, Cluster.class, Node.class));

    @Path("version")
    interface Version {
        @GET
        String version();
    }

    @Path("cluster")
    interface Cluster {
        @GET
        String index();

        @GET
        @Path("status")
        String status();
    }

    @Path("nodes/{node}")
    interface Node {
        @GET
        String index();

        @GET
        @Path("status")
        String status();

        @GET
        @Path("tasks/{upid}/log")
        String log();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "version",
                "/version/",
                "cluster",
                "cluster/status",
                "cluster/{any}",
                "nodes/n1",
                "nodes/{n}/status",
                "nodes/{n}/tasks/{u}/log",
                "cluster/{rest:.{1,9}}"
            })
    void pathsThatReceiveBuiltInRequestsAreFound(String path) {
        assertThat(routes.hiddenByResource(path)).isPresent();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"hello", "versions", "cluster/acme", "cluster/status/more", "nodes/{node}/acme", "/", "{any}"})
    void otherPathsAreAllowed(String path) {
        assertThat(routes.hiddenByResource(path)).isEmpty();
    }

    @Test
    void anApplicationHidesEverythingBelowItsBase() {
        assertThat(routes.hiddenByApplication("/nodes")).isPresent();
        assertThat(routes.hiddenByApplication("/")).isPresent();
        assertThat(routes.hiddenByApplication("/acme")).isEmpty();
    }
}
