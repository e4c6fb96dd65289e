package io.slipway.vips.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.vips.table.Vip;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Needs(Need.LOOPBACK_ADDRESSES)
class LocalAddressesTest {
    private static final Vip DB = new Vip("db.marathon", "11.254.254.254", "tcp", 5432, "/db", List.of());

    @TempDir
    Path folder;

    private String run(String home, boolean used) {
        try (LocalAddresses addresses = LocalAddresses.claim(folder.resolve(home), used)) {
            return addresses.of(DB);
        }
    }

    @Test
    void eachHomeHasItsOwnAddressForANameAndKeepsIt() {
        assertThat(run("one", false))
                .startsWith("127.")
                .isNotEqualTo(run("two", false))
                .isEqualTo(run("one", true));
    }

    @Test
    void ofTwoHomesWithTheSameAddressesTheSecondToStartMoves() throws IOException {
        try (LocalAddresses first = LocalAddresses.claim(folder.resolve("one"), false)) {
            Files.copy(folder.resolve("one"), folder.resolve("copy"));
            assertThat(run("copy", true)).isNotEqualTo(first.of(DB));
        }
        assertThat(run("copy", true)).isNotEqualTo(run("one", true));
    }
}
