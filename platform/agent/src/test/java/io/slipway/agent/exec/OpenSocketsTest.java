package io.slipway.agent.exec;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OpenSocketsTest {
    @ParameterizedTest
    @CsvSource({"00000000, 0A, true", "0701C80A, 0A, true", "0B00007F, 0A, false", "0701C80A, 01, false"})
    void onlyAListenerBeyondLoopbackCounts(String address, String state, boolean open, @TempDir Path folder)
            throws IOException {
        Path table = Files.writeString(
                folder.resolve("tcp"),
                "  sl  local_address rem_address   st\n   0: " + address + ":0050 00000000:0000 " + state);

        assertThat(Listeners.hasOpenSocket(table)).isEqualTo(open);
    }
}
