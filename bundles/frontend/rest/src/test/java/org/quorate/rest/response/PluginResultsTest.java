package org.quorate.rest.response;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.operations.reply.ReplySchema;
import org.quorate.operations.reply.ResultJson;
import org.quorate.ring.RingId;

class PluginResultsTest {
    private record Rack(int units, Optional<String> label, List<Rack> inner) {}

    @Test
    void recordsBecomeMapsUnlessTheyDeclareTheirText() {
        var rack = new Rack(4, Optional.empty(), List.of(new Rack(1, Optional.of("a"), List.of())));
        assertThat(ResultJson.API.text(rack))
                .isEqualTo("{\"units\":4,\"inner\":[{\"units\":1,\"label\":\"a\",\"inner\":[]}]}");
        assertThat(ResultJson.API.text(List.of(new RingId(1, 16)))).isEqualTo("[\"1.10\"]");
    }

    @Test
    void aLargeMeasurementHasNoExponent() {
        assertThat(ResultJson.API.text(List.of(1975809365.5, 0.25))).isEqualTo("[1975809365.5,0.25]");
    }

    @Test
    void aResultThatContainsItselfIsRefused() {
        var inner = new ArrayList<Rack>();
        inner.add(new Rack(1, Optional.empty(), inner));
        assertThatThrownBy(() -> ResultJson.API.tree(inner)).hasMessageContaining("contains itself");
    }

    @Test
    void theSchemaOfARecursiveRecordIsFinite() {
        assertThat(ReplySchema.of(Rack.class).toString())
                .contains("units={type=integer}")
                .contains("required=[units]");
    }
}
