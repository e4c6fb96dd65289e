package io.slipway.universe.jenkins;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.slipway.universe.framework.Environment;
import io.slipway.universe.jenkins.pool.Template;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PoolSettingsTest {
    private static final Map<String, String> GOOD = Map.of(
            "SLIPWAY_URL", "http://127.0.0.1:7070",
            "PORT_API", "31005",
            "HOST", "10.0.0.5",
            "JENKINS_CONTROLLERS", "[{\"name\":\"ci-one\",\"app\":\"/jenkins\",\"connection\":\"tcp\"}]",
            "JENKINS_TOKEN_CI_ONE", "s3cret",
            "JENKINS_TEMPLATES", "[{\"name\":\"linux\",\"labels\":\"jdk17 maven\"}]");

    @Test
    void hasSensibleDefaults() {
        PoolSettings settings = PoolSettings.of(new Environment(GOOD));

        Template template = settings.templates().get(0);
        assertThat(template.labels()).containsExactly("jdk17", "linux", "maven");
        assertThat(template.size()).hasToString("1 CPU, 1 GB");
        assertThat(template.idle()).isEqualTo(Duration.ofMinutes(5));
        assertThat(template.maximum()).isEqualTo(10);
        assertThat(settings.controllers().get(0).token()).isEqualTo("s3cret");
        assertThat(settings.controllers().get(0).webSocket()).isFalse();
        assertThat(settings.toString()).doesNotContain("s3cret");
    }

    @Test
    void readsTheControllersOfThePackage() {
        Map<String, String> environment = new HashMap<>(GOOD);
        environment.put("JENKINS_TOKEN_team", "t1");
        environment.put("JENKINS_TOKEN_JENKINS", "t2");
        environment.put(
                "JENKINS_CONTROLLERS",
                "[{\"name\":\"team\",\"url\":\"http://ci/\"},{\"name\":\"jenkins\",\"app\":\"/jenkins\",\"user\":\"pool\"}]");

        assertThat(PoolSettings.of(new Environment(environment)).controllers())
                .extracting(ControllerSettings::name, ControllerSettings::user, ControllerSettings::token)
                .containsExactly(tuple("team", "admin", "t1"), tuple("jenkins", "pool", "t2"));
    }

    @Test
    void buildingImagesNeedsAMachineThatCanAndNoImage() {
        Map<String, String> environment = new HashMap<>(GOOD);
        environment.put("JENKINS_TEMPLATES", "[{\"name\":\"a\",\"build_images\":true}]");
        assertThat(PoolSettings.of(new Environment(environment))
                        .templates()
                        .get(0)
                        .setup()
                        .required())
                .isEqualTo(Map.of("build-images", "yes"));

        environment.put(
                "JENKINS_TEMPLATES",
                "[{\"name\":\"a\",\"build_images\":true,\"image\":\"b\"},{\"name\":\"c\",\"build_images\":\"yes\"}]");
        assertThatThrownBy(() -> PoolSettings.of(new Environment(environment)))
                .hasMessageContainingAll(
                        "cannot be combined with image", "build_images is \"yes\", expected true or false");
    }

    @Test
    void reportsAllProblemsAtOnce() {
        Map<String, String> bad = Map.of(
                "JENKINS_CONTROLLERS", "[{\"name\":\"a\",\"url\":\"ftp://x\",\"dialect\":\"bamboo\"}]",
                "JENKINS_TEMPLATES",
                        "[{\"name\":\"Big\",\"cpu\":1,\"minimum\":5,\"maximum\":2,\"image\":\"--privileged\"}]");

        assertThatThrownBy(() -> PoolSettings.of(new Environment(bad)))
                .hasMessageContaining("SLIPWAY_URL is ''")
                .hasMessageContaining("PORT_API is ''")
                .hasMessageContaining("url is 'ftp://x'")
                .hasMessageContaining("dialect is 'bamboo'")
                .hasMessageContaining("expected a name of lower-case letters")
                .hasMessageContaining("unknown field 'cpu'")
                .hasMessageContaining("minimum 5 is greater than maximum 2")
                .hasMessageContaining("image is '--privileged', expected an image such as");
    }
}
