package io.slipway.pipeline.timeseries.system;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.pipeline.timeseries.testing.ProgramProcess;
import io.slipway.testing.LongTest;
import io.slipway.testing.Part;
import io.slipway.testing.SystemTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** The City corrects crimes: the id stays the same, all other fields may change. */
@ExtendWith(Servers.Extension.class)
@SystemTest(part = Part.SERVICES, shares = "timeseries-servers")
@LongTest(guards = "timeseries")
class CorrectionsTest {
    private static final String HEADER = "ID,Date,Primary Type,District,Arrest";
    private static final String OTHER = "90000002,10/18/2015 11:50:00 PM,THEFT,003,false";

    @TempDir
    private Path folder;

    private static String row(String date, String type, String district, boolean arrest) {
        return "90000001," + date + "," + type + "," + district + "," + arrest;
    }

    private String file(String... rows) throws IOException {
        Path file = folder.resolve("crimes.csv");
        Files.write(file, List.of(HEADER, String.join("\n", rows)));
        return file.toString();
    }

    private static void awaitChecked(ProgramProcess sink) {
        Pipeline.awaitCaughtUp(sink);
        sink.await(
                "corrections are looked for",
                Pipeline.LONG,
                () -> sink.status().path("unchecked").asInt() == 0);
    }

    @Test
    void onlyTheLastRowOfACrimeCounts(Servers servers) throws IOException {
        String assault = row("10/18/2015 11:50:00 PM", "ASSAULT", "003", false);
        String battery = row("10/18/2015 11:50:00 PM", "BATTERY", "003", false);
        try (Pipeline pipeline = new Pipeline(
                folder,
                "corrections",
                servers.kafka().address(),
                servers.cassandra().address())) {
            ProgramProcess sink = pipeline.start().awaitReady();
            pipeline.send(file(assault, OTHER, assault, battery));
            awaitChecked(sink);
            assertThat(Pipeline.counts(sink, "crimes", "type")).isEqualTo(Map.of("BATTERY", 1L, "THEFT", 1L));
            assertThat(sink.status().path("corrected").asInt()).isOne();

            // Both loads wait in the topic when the next sink starts, which may read the later one first.
            assertThat(sink.process().terminate(Duration.ofSeconds(30))).isEqualTo(143);
            pipeline.send(file(assault));
            pipeline.send(file(row("10/17/2015 11:50:00 PM", "HOMICIDE", "007", true)));
            ProgramProcess next = pipeline.start().awaitReady();
            awaitChecked(next);
            assertThat(Pipeline.counts(next, "crimes", "type")).isEqualTo(Map.of("HOMICIDE", 1L, "THEFT", 1L));

            // A correction may be reverted later.
            pipeline.send(file(battery));
            awaitChecked(next);
            assertThat(Pipeline.counts(next, "crimes", "type")).isEqualTo(Map.of("BATTERY", 1L, "THEFT", 1L));
            assertThat(next.process().terminate(Duration.ofSeconds(30))).isEqualTo(143);
        }
    }
}
