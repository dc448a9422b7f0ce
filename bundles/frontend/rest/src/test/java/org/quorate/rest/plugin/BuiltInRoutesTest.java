package org.quorate.rest.plugin;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.rest.resource.ClusterResource;
import org.quorate.rest.resource.NodeResource;
import org.quorate.rest.resource.VersionResource;
import org.quorate.rest.terminal.TerminalsResource;

class BuiltInRoutesTest {
    private final BuiltInRoutes routes = new BuiltInRoutes(
            List.of(VersionResource.class, ClusterResource.class, NodeResource.class, TerminalsResource.class));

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
                "nodes/{n}/terminals/sessions/{u}/output",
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
