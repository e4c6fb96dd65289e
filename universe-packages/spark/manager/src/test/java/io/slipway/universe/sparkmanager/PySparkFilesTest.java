package io.slipway.universe.sparkmanager;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PySparkFilesTest {
    @Test
    void addsSparksArchivesUnlessExecutorsHavePySpark(@TempDir Path home) throws IOException {
        Path lib = Files.createDirectories(home.resolve("python/lib"));
        for (String name : List.of("pyspark.zip", "py4j-src.zip", "LICENSE.txt")) {
            Files.createFile(lib.resolve(name));
        }
        assertThat(PySparkFiles.with(PySparkFiles.missing(home.toString(), "/opt/own"), "/opt/own"))
                .isEqualTo("py4j-src.zip:pyspark.zip:/opt/own");
        assertThat(PySparkFiles.missing(home.toString(), "pyspark.zip")).isEmpty();
        assertThat(PySparkFiles.missing(lib.toString(), "")).isEmpty();
    }
}
