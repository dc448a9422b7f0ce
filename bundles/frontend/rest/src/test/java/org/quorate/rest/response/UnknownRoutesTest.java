package org.quorate.rest.response;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.rest.response.UnknownRoutes.Explanation;

class UnknownRoutesTest {
    @Test
    void namesTheMethodAndPath() {
        assertThat(UnknownRoutes.explain("GET", "cluster/sdn", 404))
                .isEqualTo(new Explanation(
                        404, "no route for GET /cluster/sdn; GET /api2/json/openapi lists the available routes"));
        assertThat(UnknownRoutes.explain("PUT", "version", 405).status()).isEqualTo(405);
    }

    @Test
    void reportsOnlyUnknownChangesOfGuestsAsNotImplemented() {
        var snapshot = UnknownRoutes.explain("POST", "nodes/n1/qemu/100/snapshot", 404);
        assertThat(snapshot.status()).isEqualTo(501);
        assertThat(snapshot.message()).contains("POST /nodes/n1/qemu/100/snapshot", "does not support this operation");
        assertThat(UnknownRoutes.explain("PUT", "nodes/n1/lxc/100/resize", 404).status())
                .isEqualTo(501);
        assertThat(UnknownRoutes.explain("GET", "nodes/n1/qemu/100/firewall", 404)
                        .status())
                .isEqualTo(404);
        assertThat(UnknownRoutes.explain("POST", "nodes/n1/qemux", 404).status())
                .isEqualTo(404);
    }
}
