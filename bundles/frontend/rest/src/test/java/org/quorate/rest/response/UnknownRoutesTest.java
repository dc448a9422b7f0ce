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
    void reportsOnlyChangesOfGuestsAsNotImplemented() {
        var start = UnknownRoutes.explain("POST", "nodes/n1/qemu/100/status/start", 404);
        assertThat(start.status()).isEqualTo(501);
        assertThat(start.message()).contains("POST /nodes/n1/qemu/100/status/start", "does not start or change guests");
        assertThat(UnknownRoutes.explain("POST", "nodes/n1/lxc", 405).status()).isEqualTo(501);
        assertThat(UnknownRoutes.explain("GET", "nodes/n1/qemu/100/firewall", 404)
                        .status())
                .isEqualTo(404);
        assertThat(UnknownRoutes.explain("POST", "nodes/n1/qemux", 404).status())
                .isEqualTo(404);
    }
}
