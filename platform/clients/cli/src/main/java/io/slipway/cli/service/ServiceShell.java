package io.slipway.cli.service;

import io.slipway.cli.app.CommandStreams;
import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.Context;
import io.slipway.cli.terminal.Terminal;
import io.slipway.client.App;
import io.slipway.client.StatefulService;
import io.slipway.client.Task;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Runs the command in the label {@value #LABEL} of a service in one of its nodes. */
@Command(
        name = "shell",
        customSynopsis = "slipway service SERVICE shell [OPTIONS] [-- ARGUMENT...]",
        description = "Opens the shell of a database in one of its nodes, and ends with its exit code.",
        footer = {
            "%nExamples:",
            "  slipway service postgresql shell -- -d shop -c 'TABLE orders'",
            "  slipway service cassandra shell",
            "  slipway service cassandra shell -- -k shop <schema.cql"
        })
final class ServiceShell extends NodeCall {
    private static final String LABEL = "SLIPWAY_SERVICE_SHELL";

    @Parameters(paramLabel = "ARGUMENT", description = "Arguments of the shell, after --.")
    private List<String> arguments = new ArrayList<>();

    @Option(
            names = {"--instance", "--node"},
            paramLabel = "NODE",
            description = "Its name or number. Default: the first healthy one, or else one that runs.")
    private String node = "";

    private int exitCode;

    ServiceShell(Context context) {
        super(context);
    }

    @Override
    void run(StatefulService service) {
        if (json()) {
            throw CommandException.usage("--json has no effect here: the output is that of the shell.");
        }
        App app = client().apps().get(name());
        String script = app.labels().get(LABEL);
        if (script == null) {
            throw new CommandException(
                    name() + " has no shell that you may use. Kafka has 'topic produce' and 'topic consume'.");
        }
        Task task = choose(app);
        List<String> command = new ArrayList<>(List.of("/bin/sh", "-c", script, "shell"));
        command.addAll(arguments);
        boolean terminal = Terminal.inputIsTyped() && terminal().screen();
        exitCode = new CommandStreams(context()).run(size -> client().exec(task, command, size), terminal, true);
    }

    private Task choose(App app) {
        return app.tasks().stream()
                .filter(Task::running)
                .filter(task -> node.isEmpty() || node.matches("(.+-)?" + task.instanceIndex()))
                .min(Comparator.comparing((Task task) -> !task.healthy().orElse(false))
                        .thenComparingInt(Task::instanceIndex))
                .orElseThrow(
                        () -> new CommandException((node.isEmpty() ? "no node runs" : "no node '" + node + "' runs")
                                + "; see 'slipway service " + name() + " nodes'."));
    }

    @Override
    protected int exitCode() {
        return exitCode;
    }
}
