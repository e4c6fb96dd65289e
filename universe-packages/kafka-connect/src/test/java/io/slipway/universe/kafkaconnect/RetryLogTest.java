package io.slipway.universe.kafkaconnect;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.runtime.testing.SimulatedTime;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RetryLogTest {
    @Test
    void aTaskRetriesUntilItIsQuietOrStartsAgain(@TempDir Path folder) throws IOException {
        SimulatedTime time = new SimulatedTime();
        RetryLog log = new RetryLog(folder, time);
        String line = "{\"at\":" + time.now().toEpochMilli() + ",\"task\":\"%s\",\"trace\":\"%s\"}\n";
        assertThat(log.read().fields()).isEmpty();

        Files.writeString(
                folder.resolve("retries.log.1"), line.formatted("a", "refused") + line.formatted("b", "refused"));
        Files.writeString(folder.resolve("retries.log"), line.formatted("b", "") + "{\"at\":1");
        assertThat(log.read()).hasToString("{\"a\":\"refused\"}");

        time.advance(Duration.ofSeconds(31));
        assertThat(log.read().fields()).isEmpty();
    }
}
