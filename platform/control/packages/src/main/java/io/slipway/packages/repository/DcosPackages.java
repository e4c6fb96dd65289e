package io.slipway.packages.repository;

import io.slipway.cosmosapi.CosmosError;

/** What takes the place of well-known packages of DC/OS. */
final class DcosPackages {
    private DcosPackages() {}

    /** The error for a package that no repository has; with {@code replacement} if there is one. */
    static CosmosError notFound(String name) {
        CosmosError error = CosmosError.packageNotFound(name);
        String advice = replacement(name);
        return advice.isEmpty()
                ? error
                : CosmosError.of(error.type(), error.message() + ". " + advice)
                        .with("packageName", name)
                        .with("replacement", advice);
    }

    private static String replacement(String name) {
        return switch (name) {
            case "marathon-lb", "edgelb" -> "Install the package 'edge', which reads Marathon-LB's HAPROXY_ labels";
            case "confluent-kafka", "beta-kafka" -> "Install the package 'kafka'";
            case "kafka-zookeeper" -> "The package 'kafka' needs no ZooKeeper";
            case "confluent-connect" -> "Install the package 'kafka-connect'";
            case "beta-cassandra" -> "Install the package 'cassandra'";
            case "prometheus", "grafana", "dcos-monitoring" -> "See the package 'monitoring'";
            case "chronos", "metronome" -> "Jobs are built in: see 'slipway job --help'";
            case "dcos-enterprise-cli" -> "Use 'slipway auth' and 'slipway secret' for users and secrets";
            default -> "";
        };
    }
}
