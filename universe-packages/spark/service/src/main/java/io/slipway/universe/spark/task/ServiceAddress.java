package io.slipway.universe.spark.task;

import java.util.Map;

/**
 * What tasks must know of the service and the cluster.
 *
 * @param frontDoor the address of the front door
 * @param api the address of the service's own API
 * @param libraries the address of Spark's jars
 * @param tokenSecret the secret with the token for the API; empty if it needs none
 * @param history the folder for the event logs of drivers; empty if they write none
 * @param driverSecrets the paths of the secrets that each driver gets, by variable
 */
public record ServiceAddress(
        String frontDoor,
        String api,
        String libraries,
        String tokenSecret,
        String history,
        Map<String, String> driverSecrets) {}
