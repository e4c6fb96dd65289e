package io.slipway.agent.container.docker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.artifacts.image.ImageName;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PackageImageTest {
    private static final String WARNING = "{\"stream\":\"W: Failed to fetch http://ann:sesame@mirror/x  403\\n\"}\n";
    private static final String ERROR = "{\"errorDetail\":{\"message\":\"exit code 100\"}}\n";

    @Test
    void aFailedBuildNamesItsFirstCauseWithoutAPassword() throws IOException {
        assertThat(failure(WARNING + "{\"stream\":\"E: Unable to locate\"}\n" + ERROR))
                .isEqualTo("W: Failed to fetch http://mirror/x  403");
        assertThat(failure(ERROR)).isEqualTo("exit code 100");
        assertThat(failure(WARNING)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"postgresql", "postgresql:17", "a/postgresql:debian-13", "unknown:debian-13"})
    void onlyThePackagesOwnImagesAreBuilt(String name) {
        assertThatThrownBy(() -> PackageImage.of(ImageName.parse("localhost/slipway/" + name)))
                .hasMessageContaining("expected a name such as");
    }

    private static String failure(String output) throws IOException {
        return PackageImage.failure(new ByteArrayInputStream(output.getBytes(StandardCharsets.UTF_8)), () -> {});
    }
}
