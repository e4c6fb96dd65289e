package io.slipway.universe.jenkins.pool;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LabelExpressionTest {
    private static final Set<String> NODE = Set.of("linux", "jdk17", "x86-64", "my label", "a->b");

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            quoteCharacter = '\'',
            value = {
                "linux; true",
                "windows; false",
                "linux&&jdk17; true",
                "linux && jdk21; false",
                "windows || jdk17; true",
                "!windows; true",
                "!!linux; true",
                "!linux || jdk17; true",
                "!(linux || jdk17); false",
                "windows && jdk17 || linux; true",
                "linux || windows && jdk21; true",
                "(linux || windows) && jdk21; false",
                "windows -> jdk99; true",
                "linux -> jdk99; false",
                "linux->jdk17; true",
                "linux <-> windows; false",
                "mac <-> windows; true",
                "linux<->jdk17; true",
                "x86-64; true",
                "\"my label\"; true",
                "\"my label\"&&linux; true",
                "\"a->b\"; true",
                "my label; true",
            })
    void parsesLikeJenkins(String text, boolean fits) {
        assertThat(LabelExpression.of(text).matches(NODE)).as(text).isEqualTo(fits);
    }

    @Test
    void invalidExpressionIsOneLabel() {
        assertThat(LabelExpression.of("linux &&").matches(Set.of("linux &&"))).isTrue();
        assertThat(LabelExpression.of("(linux").matches(NODE)).isFalse();
    }

    @Test
    void emptyTextMatchesEveryNode() {
        assertThat(LabelExpression.of(" ").isAny()).isTrue();
        assertThat(LabelExpression.of("").matches(Set.of())).isTrue();
    }
}
