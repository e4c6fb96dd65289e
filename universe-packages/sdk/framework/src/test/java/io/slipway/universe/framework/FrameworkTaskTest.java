package io.slipway.universe.framework;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.runtime.config.Problems;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FrameworkTaskTest {
    @ParameterizedTest
    @CsvSource({
        "127.0.0.1, 127.0.0.1",
        "127.0.0.2, 127.0.0.2",
        "::1, ::1",
        "10.0.0.7, 0.0.0.0",
        "127.example.com, 0.0.0.0"
    })
    void aNodeAtALoopbackAddressListensOnlyThere(String host, String expected) {
        Environment environment =
                new Environment(Map.of("SLIPWAY_URL", "http://127.0.0.1:7070", "PORT_API", "31000", "HOST", host));

        assertThat(FrameworkTask.of(environment, "/spark", new Problems()).listensOn())
                .isEqualTo(expected);
    }
}
