package io.slipway.universe.spark.application;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.slipway.universe.framework.Sharing;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A Spark application, as its driver describes it.
 *
 * @param id chosen by the driver
 * @param name for people
 * @param user who runs it
 * @param driverUrl the address at which executors register
 * @param ui the address of the driver's web UI; empty if it has none
 * @param submission the id of its driver, if the service runs it; else empty
 * @param maxCores the limit for all executors together; 0 for a fair part of the cluster
 * @param lastExecutor the highest number of an executor that its driver knew when it registered; usually 0
 * @param javaOptions options for the JVM of its executors
 * @param environment variables for its executors
 * @param attributes attributes that the agents of its executors must have
 * @param claim its priority; null if an earlier version has stored it
 */
public record ApplicationSpec(
        String id,
        String name,
        String user,
        String driverUrl,
        String ui,
        String submission,
        int maxCores,
        int lastExecutor,
        List<String> javaOptions,
        Map<String, String> environment,
        Map<String, String> attributes,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Claim claim) {
    /** Copies the collections. */
    public ApplicationSpec {
        javaOptions = List.copyOf(javaOptions);
        environment = Map.copyOf(environment);
        attributes = Map.copyOf(attributes);
    }

    /** How its executors share the cluster. */
    public Sharing sharing(Sharing defaults) {
        return claim == null ? defaults : claim.over(defaults);
    }
}
