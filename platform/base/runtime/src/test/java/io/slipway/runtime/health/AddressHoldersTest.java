package io.slipway.runtime.health;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class AddressHoldersTest {
    private final AddressHolders holders = new AddressHolders(Duration.ofSeconds(5));
    private long nanos;

    /** Each claim is the sender, its host and its address, one letter each. */
    private List<String> after(int seconds, String... claims) {
        for (int i = 0; i < seconds; i++) {
            nanos += Duration.ofSeconds(1).toNanos();
            for (String claim : claims) {
                holders.hear(claim.substring(0, 1), claim.substring(1, 2), claim.substring(2), nanos);
            }
        }
        return holders.rivals("x", nanos);
    }

    @Test
    void twoHostsAreRivalsUntilOneGivesUpOrFallsSilent() {
        assertThat(after(2, "1ax", "2bx")).isEmpty();
        assertThat(after(3, "1ax", "2bx")).containsExactly("a", "b");
        assertThat(after(1, "1ax", "2b")).isEmpty();
        assertThat(after(5, "1ax", "2bx")).containsExactly("a", "b");
        assertThat(after(6, "1ax")).isEmpty();
    }

    @Test
    void aSuccessorTheSameHostAndAnotherAddressAreNoRivals() {
        after(10, "1ax");
        assertThat(after(5, "2bx")).isEmpty();
        assertThat(after(10, "2bx", "3bx", "4cy")).isEmpty();
    }
}
