package io.slipway.marathonapi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PathIdTest {
    @ParameterizedTest
    @CsvSource({"/a/b,/a/b", "//a//b/,/a/b", "a/b,/x/a/b", "../b,/b", "./b,/x/b", "../../../b,/b", "/,/", ".,/x"})
    void isResolvedAgainstAnotherPath(String text, String expected) {
        assertThat(PathId.parse(text).resolve(PathId.absolute("/x"))).hasToString(expected);
    }

    @Test
    void hasParentsAndChildren() {
        PathId id = PathId.absolute("/a/b/c");
        assertThat(id.parent()).hasToString("/a/b");
        assertThat(id.name()).isEqualTo("c");
        assertThat(PathId.ROOT.parent()).isEqualTo(PathId.ROOT);
        assertThat(id.isWithin(PathId.absolute("/a/b"))).isTrue();
        assertThat(id.isWithin(PathId.absolute("/a/bb"))).isFalse();
        assertThat(id.isWithin(PathId.ROOT)).isTrue();
        assertThat(PathId.absolute("/a").childTowards(id)).hasToString("/a/b");
        assertThatThrownBy(() -> id.childTowards(id)).hasMessageContaining("is not below");
    }

    @Test
    void isOrderedAsItsText() {
        List<PathId> ids = Stream.of(
                        "/", "/a", "/a/b", "/a-b", "/a.b", "/ab", "/a/b/c", "/a/bc", "a", "a/b", "../a", "")
                .map(PathId::parse)
                .toList();
        for (PathId one : ids) {
            for (PathId other : ids) {
                assertThat(Integer.signum(one.compareTo(other)))
                        .as("%s and %s", one, other)
                        .isEqualTo(Integer.signum(one.toString().compareTo(other.toString())));
            }
        }
    }

    @Test
    void isEqualToPathsWithTheSameSegmentsOnly() {
        List<String> texts = List.of("/", "/a", "/b", "a", "/a/b", "/b/a", "/a/c", "/c/b", "/ab", "/a/b/c");
        for (String one : texts) {
            for (String other : texts) {
                assertThat(PathId.parse(one).equals(PathId.parse(other)))
                        .as("%s and %s", one, other)
                        .isEqualTo(one.equals(other));
            }
        }
        assertThat(texts.stream().map(text -> PathId.parse(text).hashCode()).distinct())
                .hasSameSizeAs(texts);
        assertThat(PathId.parse("/a/b")).hasSameHashCodeAs(PathId.parse("//a//b/"));
    }

    @Test
    void hasOtherFormsForTasks() {
        PathId id = PathId.absolute("/a/b.c/d-e");
        assertThat(id.safe()).isEqualTo("a_b.c_d-e");
        assertThat(PathId.fromSafe(id.safe())).isEqualTo(id);
        assertThat(id.reversed()).isEqualTo("d-e.b.c.a");
    }
}
