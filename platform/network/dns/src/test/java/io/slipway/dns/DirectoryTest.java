package io.slipway.dns;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.dns.names.Entry;
import java.net.UnknownHostException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class DirectoryTest {
    private final Map<String, String> hosts = new HashMap<>(Map.of("one", "10.0.0.1"));
    private final Directory directory = new Directory(
            name -> List.of(Optional.ofNullable(hosts.get(name)).orElseThrow(UnknownHostException::new)),
            Runnable::run);

    @Test
    void followsTheAddressOfAMachineAndKeepsItWhileTheResolverFails() {
        directory.change(zone -> zone.with(new Entry.Agent("S1", "one", 7072)));
        assertThat(directory.zone().addresses("one")).containsExactly("10.0.0.1");

        hosts.put("one", "10.0.0.2");
        directory.refresh();
        hosts.clear();
        directory.refresh();
        assertThat(directory.zone().addresses("one")).containsExactly("10.0.0.2");

        directory.change(zone -> zone.without(Entry.Agent.key("S1")));
        directory.refresh();
        assertThat(directory.zone().entries()).isEmpty();
    }
}
