package io.slipway.universe.sparkmanager;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.testing.Checkout;
import org.apache.spark.launcher.JavaModuleOptions;
import org.junit.jupiter.api.Test;

class JavaOptionsTest {
    /** The service starts Java before any class of Spark is loaded, so it has a copy. */
    @Test
    void theServiceStartsJavaAsSparkWantsIt() {
        assertThat(
                        Checkout.path(
                                "universe-packages/spark/service/src/main/resources/io/slipway/universe/spark/task/java.options"))
                .hasContent(String.join("\n", JavaModuleOptions.defaultModuleOptionArray()));
    }

    @Test
    void soDoesTheConnectServer() {
        assertThat(Checkout.path("universe-packages/packages/S/spark-connect/2/files/java.options"))
                .hasContent(String.join("\n", JavaModuleOptions.defaultModuleOptionArray()));
    }
}
