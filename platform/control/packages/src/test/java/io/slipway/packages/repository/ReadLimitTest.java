package io.slipway.packages.repository;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.cosmosapi.Repository;
import org.junit.jupiter.api.Test;

class ReadLimitTest {
    private static final long MIB = 1L << 20;

    private final ReadLimit limit = new ReadLimit();

    private ReadLimit.Part start(String name, long cachedMib) {
        return limit.start(new Repository(name, "http://example.com/" + name), cachedMib * MIB);
    }

    @Test
    void refusesTheRepositoryThatMakesTheCacheTooLarge() {
        ReadLimit.Part part = start("a", 60);
        part.accept(36 * MIB);
        assertThatThrownBy(() -> part.accept(MIB))
                .hasMessage("Repository [a] has more than 37 MiB of packages, compressed, and the others have 60 MiB;"
                        + " together they may have 96 MiB. Delete a repository that is not needed");
    }

    @Test
    void countsRepositoriesThatAreReadAtTheSameTime() {
        ReadLimit.Part first = start("a", 0);
        ReadLimit.Part second = start("b", 0);
        first.accept(50 * MIB);
        assertThatThrownBy(() -> second.accept(50 * MIB)).hasMessageContaining("the others have 50 MiB");
        second.close();
        first.accept(46 * MIB);
        first.close();
        assertThatCode(() -> start("c", 0).accept(90 * MIB)).doesNotThrowAnyException();
    }

    @Test
    void allRepositoriesOfAFullCacheCanBeReadAgainAtOnce() {
        ReadLimit.Part first = start("a", 48);
        ReadLimit.Part second = start("b", 48);
        first.accept(48 * MIB);
        assertThatCode(() -> second.accept(48 * MIB)).doesNotThrowAnyException();
    }

    @Test
    void checksAgainWithWhatWasCachedInTheMeantime() {
        ReadLimit.Part part = start("a", 0);
        part.accept(50 * MIB);
        assertThatThrownBy(() -> part.check(50 * MIB)).hasMessageContaining("the others have 50 MiB");
    }
}
