package io.slipway.cli.service;

import io.slipway.cli.connection.Consent;
import io.slipway.cli.connection.Context;
import io.slipway.client.StatefulService;
import io.slipway.deploy.watch.Apps;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Replaces a node. */
@Command(
        name = "replace",
        customSynopsis = "slipway service SERVICE replace [OPTIONS] POD",
        description = "Deletes the data of a node and restarts it with an empty volume, possibly on another agent."
                + " Services such as Kafka then copy its data from the other nodes.",
        footer = {"%nExamples:", "  slipway service kafka replace kafka-1 --wait"})
final class ServiceReplace extends NodeCall {
    private static final String PLAN = "replace";

    @Parameters(paramLabel = "NODE", description = "Name of the node, such as kafka-1.")
    private String pod = "";

    @Mixin
    private Consent consent = new Consent();

    @Mixin
    private PlanWait wait = new PlanWait();

    ServiceReplace(Context context) {
        super(context);
    }

    @Override
    void run(StatefulService service) {
        guard().deleting(guard().volumes(Apps.absolute(name())).stream()
                .filter(one -> one.instance()
                        .filter(index -> pod.matches("(.*-)?" + index))
                        .isPresent())
                .toList());
        consent.require(
                context(),
                () -> "Delete all data of " + pod + "? Only copies on other nodes remain.",
                "nothing was deleted");
        service.start(PLAN, Map.of("pod", pod));
        print(PLAN, wait.finish(context(), service, name(), PLAN));
    }
}
