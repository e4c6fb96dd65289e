package io.slipway.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class MasterAddressesTest {
    private final MasterAddresses book = new MasterAddresses();

    private static LeaderRecord leads(String id, String door) {
        return new LeaderRecord(id, URI.create(door));
    }

    @Test
    void storesTheLeaderAndAllAddresses() {
        book.apply(book.decode(book.encode(leads("m1", "http://10.0.0.1:7070"))));
        book.apply(book.decode(book.encode(leads("m2", "http://10.0.0.2:7070"))));
        book.apply(book.decode(book.encode(leads("m1", "http://10.0.0.9:7070"))));

        MasterAddresses copy = new MasterAddresses();
        copy.restore(book.snapshot());

        assertThat(copy.latest()).contains(leads("m1", "http://10.0.0.9:7070"));
        assertThat(copy.url("m2")).contains(URI.create("http://10.0.0.2:7070"));
        assertThat(copy.url("m3")).isEmpty();
    }

    @Test
    void startsEmptyFromAnEmptySnapshot() {
        book.apply(leads("m1", "http://10.0.0.1:7070"));

        book.restore(new byte[0]);

        assertThat(book.latest()).isEmpty();
        assertThat(new String(book.snapshot(), StandardCharsets.UTF_8)).isEqualTo("{\"version\":1,\"doors\":{}}");
    }

    @Test
    void refusesRecordsOfALaterVersion() {
        assertThatThrownBy(() -> book.decode("{\"type\":\"new\",\"version\":1}".getBytes(StandardCharsets.UTF_8)))
                .hasMessageContaining("'new'")
                .hasMessageContaining("newer version");
    }

    @Test
    void theLastBackupOutlivesItsLeader() {
        Optional<Instant> time = Optional.of(Instant.parse("2026-12-01T03:00:00Z"));
        book.apply(book.decode(book.encode(new LeaderRecord("m1", URI.create("http://10.0.0.1:7070"), time))));
        book.apply(book.decode(book.encode(leads("m2", "http://10.0.0.2:7070"))));

        MasterAddresses copy = new MasterAddresses();
        copy.restore(book.snapshot());

        assertThat(copy.backup()).isEqualTo(time);
    }
}
