package io.slipway.cli.app;

import io.slipway.client.SlipwayClient;
import io.slipway.client.Task;
import io.slipway.deploy.watch.Apps;
import java.util.List;

/** An app, a pod or a job, as it was when it was read. */
public interface Workload {
    String id();

    /** {@code app}, {@code pod} or {@code job}. */
    String noun();

    /** Its present tasks, in the order of their instances. A pod has one for each container. */
    List<Task> tasks();

    /** The beginning that the ids of its tasks have if they are what a user means with this text. */
    default String taskIdStart(String typed) {
        return OutputView.idStart(id(), typed);
    }

    /**
     * @param noun the command's; {@code app} also finds pods, and any other word all three
     * @throws CommandException if there is none; the message suggests a similar one
     */
    static Workload get(SlipwayClient client, String noun, String typed) {
        return switch (noun) {
            case "app", "pod" -> Deployed.get(client, noun, typed);
            case "job" -> new JobWorkload(client.jobs().get(JobId.of(typed)));
            default ->
                Deployed.find(client, typed)
                        .<Workload>map(found -> found)
                        .or(() -> JobWorkload.find(client, typed))
                        .orElseThrow(() -> Apps.unknown(client, typed));
        };
    }
}
