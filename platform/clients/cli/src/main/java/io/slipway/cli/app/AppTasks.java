package io.slipway.cli.app;

import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.client.Task;
import io.slipway.client.json.Json;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Lists the tasks of one app or of all apps. */
@Command(
        name = "tasks",
        aliases = "ps",
        description = "Lists the tasks of the ${PARENT-COMMAND-NAME}, with their instances and versions.",
        footer = {
            "%nExamples:",
            "  slipway ${PARENT-COMMAND-NAME} tasks /shop/cart",
            "  slipway ${PARENT-COMMAND-NAME} tasks"
        })
public final class AppTasks extends ApiCommand {
    @Parameters(paramLabel = "ID", arity = "0..1", description = "Id of the ${PARENT-COMMAND-NAME}. Default: all.")
    private String id = "";

    AppTasks(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        List<Workload> workloads = id.isEmpty() ? all() : List.of(Workload.get(client(), noun(), id));
        List<Task> tasks = id.isEmpty() && noun().equals("app")
                ? client().apps().tasks()
                : workloads.stream().flatMap(one -> one.tasks().stream()).toList();
        PortNames names = new PortNames(
                client(),
                workloads.stream()
                        .flatMap(one -> one instanceof Deployed deployed ? deployed.asApp().stream() : Stream.empty())
                        .toList());
        if (json()) {
            terminal().json(Json.array(tasks.stream().map(names::json).toList()));
        } else if (!tasks.isEmpty()) {
            AppReport.tasks(tasks, names, now()).print(terminal());
        } else if (id.isEmpty()) {
            terminal().line("There is no task.");
        } else {
            String known = workloads.get(0).id();
            terminal()
                    .line("There is no task of " + known + "; 'slipway " + noun() + " status " + known
                            + "' shows why.");
        }
    }

    private List<Workload> all() {
        return switch (noun()) {
            case "job" ->
                client().jobs().list().stream().<Workload>map(JobWorkload::new).toList();
            case "pod" ->
                client().pods().list().stream()
                        .<Workload>map(pod -> new PodWorkload(client(), pod))
                        .toList();
            default ->
                client().apps().list().stream()
                        .<Workload>map(app -> new AppWorkload(client(), app))
                        .toList();
        };
    }
}
