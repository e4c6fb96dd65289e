package io.slipway.cli.service;

import io.slipway.cli.command.CommandException;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Option;

/** What a user may do. */
final class UserAccessOptions {
    @Option(
            names = "--read",
            split = ",",
            paramLabel = "TOPIC",
            description = "Topic that the user may read. 'logs-*' stands for all names that begin so, '*' for all"
                    + " topics. For PostgreSQL: a database. Can be repeated.")
    private List<String> read = List.of();

    @Option(
            names = "--write",
            split = ",",
            paramLabel = "TOPIC",
            description = "Topic that the user may create and write. For PostgreSQL: a database. Can be repeated.")
    private List<String> write = List.of();

    @Option(
            names = "--group",
            split = ",",
            paramLabel = "GROUP",
            description = "Consumer group that the user may join. Can be repeated. Default: all that begin with the"
                    + " user's name.")
    private List<String> groups = List.of();

    @Option(
            names = "--producer-rate",
            paramLabel = "BYTES",
            description = "Maximum that the user may write to each broker, in bytes per second. Default: no limit.")
    private long producerRate;

    @Option(
            names = "--consumer-rate",
            paramLabel = "BYTES",
            description = "Maximum that the user may read from each broker, in bytes per second. Default: no limit.")
    private long consumerRate;

    /** Adds the values for the plan. */
    void add(String user, Map<String, String> parameters) {
        if (producerRate < 0 || consumerRate < 0) {
            throw CommandException.usage("a limit cannot be negative; 0 stands for no limit");
        }
        parameters.put("access", "true");
        parameters.put("read", String.join(",", read));
        parameters.put("write", String.join(",", write));
        parameters.put("groups", groups.isEmpty() && !read.isEmpty() ? user + "*" : String.join(",", groups));
        parameters.put("producer_rate", Long.toString(producerRate));
        parameters.put("consumer_rate", Long.toString(consumerRate));
    }
}
