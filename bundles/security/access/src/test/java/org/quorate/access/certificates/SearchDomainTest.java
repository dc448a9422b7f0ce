package org.quorate.access.certificates;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class SearchDomainTest {
    @Test
    void theLastLineCountsAndOfItTheFirstDomain() {
        assertThat(SearchDomain.of(
                        List.of("domain old.example", "search site.example. other.example", "nameserver ::1")))
                .contains("site.example");
        assertThat(SearchDomain.of(List.of("search .", "#search x"))).isEmpty();
    }
}
