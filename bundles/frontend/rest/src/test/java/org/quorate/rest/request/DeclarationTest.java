package org.quorate.rest.request;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.ws.rs.FormParam;
import jakarta.ws.rs.PathParam;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.quorate.operations.declaration.Declaration;
import org.quorate.spi.rest.Field;

class DeclarationTest {
    /** A resource. */
    private interface Resource {
        void change(
                @PathParam("node") @Field(value = "a node", pattern = "[a-z0-9]+", rule = "small letters and digits")
                        String node,
                @FormParam("votes") @Field(value = "votes", most = 10, optional = true) @Nullable Integer votes,
                @FormParam("force") @Field(value = "whether", optional = true) boolean force,
                @FormParam("comment") @Field(value = "a text", longest = 5) String comment);

        void silent(@FormParam("votes") int votes);
    }

    private final Declaration declaration = declaration("change");

    private static Declaration declaration(String name) {
        for (var method : Resource.class.getDeclaredMethods()) {
            if (method.getName().equals(name)) {
                return ResourceDeclarations.of(method);
            }
        }
        throw new AssertionError(name);
    }

    @Test
    void allThatIsWrongIsToldAtOnce() {
        var given = Map.of(
                "node", List.of("N1"),
                "votes", List.of("11"),
                "force", List.of("maybe"),
                "vote", List.of("1"));
        assertThat(declaration.errors(given))
                .containsOnly(
                        Map.entry("node", "must be small letters and digits"),
                        Map.entry("votes", "must be a number from 0 to 10"),
                        Map.entry("force", "must be 0 or 1"),
                        Map.entry("vote", "is not a parameter of this call"),
                        Map.entry("comment", "is required"));
    }

    @Test
    void boundsAreKept() {
        for (var votes : List.of("-1", "", "1e1", "99999999999999999999", " 1")) {
            assertThat(declaration.errors(Map.of("votes", List.of(votes))))
                    .as(votes)
                    .containsKey("votes");
        }
        assertThat(declaration.errors(Map.of("comment", List.of("123456"))))
                .containsEntry("comment", "has 6 characters, at most 5 are allowed");
        assertThat(declaration.errors(Map.of("comment", List.of("a\nb"))))
                .containsEntry("comment", "must be one line of text");
        assertThat(declaration.errors(Map.of("comment", List.of("a", "b"))))
                .containsEntry("comment", "is specified 2 times");
    }

    @Test
    void goodOnesPass() {
        var good = Map.of("node", List.of("n1"), "force", List.of("1"), "comment", List.of("a"));
        assertThat(declaration.errors(good)).isEmpty();
    }

    @Test
    void aParameterSaysWhatItMayBe() {
        assertThatThrownBy(() -> declaration("silent")).hasMessageContaining("votes has no @Field");
    }
}
