package io.slipway.universe.sparkmanager;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ConnectProgramTest {
    private static Map<String, String> settings(String password, String properties) throws IOException {
        return ConnectProgram.settings(
                Map.of(
                        "SPARK_CONNECT_AUTHENTICATE_TOKEN",
                        password,
                        "CONNECT_PROPERTIES",
                        properties,
                        "SLIPWAY_SPARK_TOKEN",
                        "t"),
                List.of("a.jar"));
    }

    @Test
    void addsToTheSettingsOfTheUser() throws IOException {
        assertThat(settings("p", "spark.jars=own.jar\nspark.dynamicAllocation.enabled=false"))
                .containsEntry("spark.jars", "own.jar,a.jar")
                .containsEntry("spark.dynamicAllocation.enabled", "false")
                .containsEntry("spark.ui.enabled", "false")
                .containsEntry("spark.authenticate", "true");
    }

    @Test
    void neverServesWithoutAPassword() {
        assertThatThrownBy(() -> settings(" ", "")).hasMessageContaining("spark-connect/password --generate");
        assertThatThrownBy(() -> settings("p", "spark.authenticate=false")).hasMessageContaining("remove it");
        assertThatThrownBy(() -> settings("p", "spark.connect.authenticate.token="))
                .hasMessageContaining("remove it");
    }
}
