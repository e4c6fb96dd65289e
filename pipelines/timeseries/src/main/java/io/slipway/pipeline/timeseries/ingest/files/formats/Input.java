package io.slipway.pipeline.timeseries.ingest.files.formats;

import io.slipway.runtime.web.WebClient;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/**
 * The source of rows.
 *
 * @param location a path, an {@code http:} or {@code https:} URL, or {@value #SAMPLE}
 */
public record Input(String location) {
    /** The sample in the jar. */
    public static final String SAMPLE = "sample";

    private static final String SAMPLE_FILE = "crimes-1000.csv";
    private static final String SAMPLE_RESOURCE = "/io/slipway/pipeline/timeseries/sample/" + SAMPLE_FILE;

    /** The name of the input: its file name. */
    public String name() {
        if (location.equals(SAMPLE)) {
            return SAMPLE_FILE;
        }
        String path = isUrl() ? URI.create(location).getPath() : location;
        String name = path.substring(path.lastIndexOf('/') + 1);
        return name.isEmpty() ? location : name;
    }

    /**
     * Opens the input and decompresses its content.
     *
     * @throws IOException if it cannot be read
     */
    public InputStream open() throws IOException {
        if (location.equals(SAMPLE)) {
            InputStream sample = Input.class.getResourceAsStream(SAMPLE_RESOURCE);
            if (sample == null) {
                throw new FileNotFoundException("missing from the jar: " + SAMPLE_RESOURCE);
            }
            return Decompression.of(sample);
        }
        if (isUrl()) {
            return Decompression.of(download());
        }
        Path file = Path.of(location);
        if (!Files.isRegularFile(file)) {
            throw new FileNotFoundException("SOURCE is '" + location + "', which does not exist; expected a file,"
                    + " an http: or https: URL, or '" + SAMPLE + "'");
        }
        return Decompression.of(Files.newInputStream(file));
    }

    private boolean isUrl() {
        return location.startsWith("http://") || location.startsWith("https://");
    }

    private InputStream download() throws IOException {
        try {
            HttpResponse<InputStream> response = new WebClient(Duration.ofSeconds(60))
                    .send(HttpRequest.newBuilder(URI.create(location)).build());
            if (response.statusCode() != 200) {
                response.body().close();
                throw new IOException(
                        "SOURCE " + location + " returned status " + response.statusCode() + ", expected 200");
            }
            return response.body();
        } catch (IllegalArgumentException e) {
            throw new IOException("SOURCE is '" + location + "', which is not a valid URL: " + e.getMessage(), e);
        }
    }
}
