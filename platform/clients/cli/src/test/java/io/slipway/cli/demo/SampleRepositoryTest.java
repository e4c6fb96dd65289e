package io.slipway.cli.demo;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.testing.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SampleRepositoryTest {
    @Test
    void releasedAppsHaveTheLabelOfTheDemo(@TempDir Path folder) throws IOException {
        SampleRepository repository = new SampleRepository(folder.resolve("greeting"));
        String commit = repository.create(Checkout.path("pipelines/delivery/sample"));
        assertThat(commit).hasSize(40);
        assertThat(Files.readString(repository.folder().resolve("app.json")))
                .contains("\"SLIPWAY_DEMO\": \"ci\",\n")
                .contains("\"SLIPWAY_JDK\"");
    }
}
