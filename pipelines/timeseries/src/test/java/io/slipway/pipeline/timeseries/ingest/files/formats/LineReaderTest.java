package io.slipway.pipeline.timeseries.ingest.files.formats;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LineReaderTest {
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 7, 1000})
    void linesDoNotDependOnHowTheBytesArrive(int atOnce) throws IOException {
        assertThat(lines("one\r\ntwö\r\rfour\n\r\nsix", atOnce))
                .containsExactly("1 one\r\n", "2 twö\r", "3 \r", "4 four\n", "5 \r\n", "6 six");
        assertThat(lines("one\r", atOnce)).containsExactly("1 one\r");
        assertThat(lines("", atOnce)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {1000, 1 << 20})
    void cutsOnlyALineAboveTheLimit(int atOnce) throws IOException {
        String longest = "x".repeat(LineReader.MAX_LINE);
        assertThat(lines(longest + "\n" + longest + "y\nlast\n", atOnce))
                .map(line -> line.replace(longest, "LONGEST"))
                .containsExactly("1 LONGEST\n", "2 LONGEST cut\n", "3 last\n");
    }

    private static List<String> lines(String text, int atOnce) throws IOException {
        var slow = new ByteArrayInputStream(text.getBytes(UTF_8)) {
            @Override
            public synchronized int read(byte[] into, int from, int length) {
                return super.read(into, from, Math.min(length, atOnce));
            }
        };
        List<String> all = new ArrayList<>();
        try (var reader = new LineReader(slow)) {
            for (var line = reader.nextIncludingBlank(); line != null; line = reader.nextIncludingBlank()) {
                all.add(line.number() + " " + line.text() + (line.tooLong() ? " cut" : "") + line.end());
            }
        }
        return all;
    }
}
