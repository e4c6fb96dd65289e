package io.slipway.cli.edge;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.cli.terminal.Table;
import io.slipway.client.ClientException;
import io.slipway.client.EdgeStatus;
import io.slipway.client.json.Json;
import io.slipway.deploy.watch.ServedRoutes;
import io.slipway.runtime.text.Format;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Lists the routes of a load balancer. */
@Command(
        name = "list",
        aliases = "ls",
        description = {
            "Lists routes with their backends, requests and errors, certificates, and what is left out.",
            "Without a role for the load balancer, it lists the routes of the apps that you see."
        },
        footer = {"%nExamples:", "  slipway edge list", "  slipway edge list --name edge-internal --json"})
final class EdgeList extends ApiCommand {

    @Option(
            names = {"--service", "--name"},
            paramLabel = "NAME",
            description = "The name of the load balancer. Default: edge.")
    private String name = "edge";

    EdgeList(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        EdgeStatus status = status();
        if (!status.serves()) {
            throw new CommandException("HAProxy has not started yet on " + status.host() + "; 'slipway app log " + name
                    + "' says what it waits for.");
        }
        List<EdgeStatus.Certificate> certificates = status.certificates().orElse(List.of());
        if (json()) {
            terminal().json(status.json().with("certificates", Json.records(certificates)));
            return;
        }
        if (status.routes().isEmpty()) {
            terminal().line("There are no routes. Give an app a host name, such as 'hosts: [shop.example.com]'.");
        } else {
            print(status.routes());
            terminal().line("Counted by the instance on " + status.host() + " since its last reload.");
        }
        if (status.floating().isPresent()) {
            EdgeStatus.Floating floating = status.floating().get();
            List<String> rivals = floating.rivals();
            String holder = rivals.isEmpty() ? floating.holder() : String.join(" and ", rivals);
            terminal()
                    .line("Floating address "
                            + String.join(" and ", floating.addresses()) + ": "
                            + (holder.isEmpty() ? "no instance has it" : "on " + holder));
        }
        for (EdgeStatus.Certificate one : certificates) {
            terminal()
                    .line("Certificate " + one.secret() + ": "
                            + String.join(" ", one.names()) + ", until "
                            + one.expires());
        }
        status.problems().forEach(problem -> terminal().line("Problem: " + problem));
    }

    private EdgeStatus status() {
        try {
            return client().edgeStatus(name);
        } catch (ClientException e) {
            Optional<EdgeStatus> own = e.status() != 403
                    ? Optional.empty()
                    : ServedRoutes.of(client()).edges().stream()
                            .filter(edge -> edge.name().equals(name.replaceFirst("^/", "")))
                            .findFirst();
            if (e.status() == 404) {
                throw new CommandException(
                        "There is no load balancer '" + name + "'. 'slipway package install edge' installs one.");
            }
            return own.orElseThrow(() -> e);
        }
    }

    private void print(List<EdgeStatus.Route> routes) {
        Table table = new Table("SERVICE", "ROUTE", "STATE", "OPEN", "REQUESTS", "ERRORS");
        for (EdgeStatus.Route route : routes) {
            List<EdgeStatus.Backend> backends = route.backends();
            long up = backends.stream().filter(one -> one.state().equals("up")).count();
            row(table, route.service(), ServedRoutes.ways(route), up + " up", route.counts());
            backends.forEach(one -> row(table, "", "  " + one.address(), one.state(), one.counts()));
        }
        table.print(terminal());
    }

    private static void row(Table table, String service, String route, String state, EdgeStatus.Counts counts) {
        table.row(
                service,
                route,
                state,
                Format.number(counts.open()),
                Format.number(counts.requests()),
                Format.number(counts.errors()));
    }
}
