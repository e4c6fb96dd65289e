package io.slipway.universe.sparkmanager;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.apache.spark.SparkConf;
import org.apache.spark.resource.ResourceProfile;
import org.apache.spark.resource.ResourceProfile$;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ApplicationJsonTest {
    @ParameterizedTest
    @CsvSource({
        "cores, 1, false, 1408",
        "memoryOverheadFactor, 0.5, false, 1536",
        "minMemoryOverhead, 1g, false, 2048",
        "pyspark.memory, 100m, true, 1508",
        "pyspark.memory, 100m, false, 1408"
    })
    void anExecutorGetsAllItsMemory(String name, String value, boolean python, int expected) {
        SparkConf conf = new SparkConf(false).set("spark.executor." + name, value);
        ResourceProfile$.MODULE$.clearDefaultProfile();
        ResourceProfile profile = ResourceProfile$.MODULE$.getOrCreateDefaultProfile(conf);
        assertThat(ApplicationJson.executor(profile, conf, python)
                        .path("memoryMb")
                        .asInt())
                .isEqualTo(expected);
    }

    @Test
    void extraPathsComeFirst() {
        SparkConf conf = new SparkConf(false)
                .set("spark.executor.extraClassPath", "/a/*")
                .set("spark.executor.extraLibraryPath", "/b")
                .setExecutorEnv("LD_LIBRARY_PATH", "/c");
        assertThat(ApplicationJson.environment(conf))
                .isEqualTo(Map.of("SLIPWAY_SPARK_CLASS_PATH", "/a/*", "LD_LIBRARY_PATH", "/b:/c"));
    }
}
