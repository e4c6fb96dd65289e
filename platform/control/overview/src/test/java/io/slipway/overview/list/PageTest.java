package io.slipway.overview.list;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.http.Query;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PageTest {
    private static Row row(String id, int size) {
        return new Row(id, size % 2 == 0 ? "even" : "odd", "Größe " + size, Map.of("size", size), json -> {});
    }

    private static Page page(List<Row> rows, String query) {
        return Page.of(rows, ListQuery.of(Query.parse(query), "id"));
    }

    private static List<String> ids(Page page) {
        return page.rows().stream().map(Row::id).toList();
    }

    private static List<Row> rows(int count) {
        return new ArrayList<>(IntStream.range(0, count)
                .mapToObj(i -> row("r" + (100 + i), i % 7))
                .toList());
    }

    @Test
    void pagesHaveEachRowOnceInEachOrderAndLeadBack() {
        List<Row> rows = rows(53);
        for (String sort : List.of("id", "-id", "size", "-size")) {
            String query = "limit=10&sort=" + sort + "&after=";
            List<String> seen = new ArrayList<>();
            Page before = null;
            for (String after = ""; after != null; ) {
                Page page = page(rows, query + after);
                assertThat(page.offset()).isEqualTo(seen.size());
                assertThat(page.previous() == null ? null : ids(page(rows, query + page.previous())))
                        .isEqualTo(before == null ? null : ids(before));
                seen.addAll(ids(page));
                before = page;
                after = page.next();
            }
            assertThat(seen).as(sort).hasSize(53).isEqualTo(ids(page(rows, "sort=" + sort)));
        }
        assertThat(ids(page(rows, "sort=-size&limit=3"))).containsExactly("r106", "r113", "r120");
        assertThat(ids(page(rows, "sort=-id&limit=2"))).containsExactly("r152", "r151");
    }

    @Test
    void rowsThatAreRemovedMeanwhileHideNoOthers() {
        List<Row> rows = rows(6);
        String next = page(rows, "limit=3").next();
        rows.subList(0, 3).clear();

        assertThat(ids(page(rows, "limit=3&after=" + next))).containsExactly("r103", "r104", "r105");
        assertThat(ids(page(rows(2), "limit=3&after=" + next)))
                .as("the last page, if its own is gone")
                .containsExactly("r100", "r101");
    }

    @Test
    void theSearchNeedsAllWordsAndStatusesAreCountedBeforeTheFilter() {
        Page page = page(rows(14), "q=GRÖßE+r11&status=odd");

        assertThat(ids(page)).containsExactly("r110", "r112");
        assertThat(page.statuses()).isEqualTo(Map.of("even", 2, "odd", 2));
    }

    @Test
    void wrongParametersAreNamed() {
        assertThatThrownBy(() -> page(rows(1), "sort=colour")).hasMessage("sort 'colour': expected one of id, size");
        assertThatThrownBy(() -> page(rows(1), "limit=201")).hasMessageContaining("limit '201'");
        assertThatThrownBy(() -> page(rows(1), "after=%25")).hasMessageContaining("after '%'");
        assertThatThrownBy(() -> page(rows(1), "after=YQ")).hasMessageContaining("after 'YQ'");
    }

    @Test
    void anUnpagedListNeedsOneRequest() {
        Page page = page(rows(500), "limit=200&unpaged=true");

        assertThat(page.rows()).hasSize(500);
        assertThat(page.next()).isNull();
        assertThat(page.previous()).isNull();
    }
}
