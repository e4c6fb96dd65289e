package io.slipway.cli.edge;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.cli.terminal.Table;
import io.slipway.client.ClientException;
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
        Json status = status();
        if (!status.get("serves").flag(true)) {
            throw new CommandException("HAProxy has not started yet on "
                    + status.get("host").text("") + "; 'slipway app log " + name + "' says what it waits for.");
        }
        if (json()) {
            terminal().json(status);
            return;
        }
        if (status.get("routes").items().isEmpty()) {
            terminal().line("There are no routes. Give an app a host name, such as 'hosts: [shop.example.com]'.");
        } else {
            print(status.get("routes").items());
            terminal().line("Counted by the instance on " + status.get("host").text("") + " since its last reload.");
        }
        Json floating = status.get("floating");
        if (floating.isObject()) {
            List<String> rivals = floating.get("rivals").texts();
            String holder = rivals.isEmpty() ? floating.get("holder").text("") : String.join(" and ", rivals);
            terminal()
                    .line("Floating address "
                            + String.join(" and ", floating.get("addresses").texts()) + ": "
                            + (holder.isEmpty() ? "no instance has it" : "on " + holder));
        }
        for (Json one : status.get("certificates").items()) {
            terminal()
                    .line("Certificate " + one.get("secret").text("") + ": "
                            + String.join(" ", one.get("names").texts()) + ", until "
                            + one.get("expires").text(""));
        }
        status.get("problems").texts().forEach(problem -> terminal().line("Problem: " + problem));
    }

    private Json status() {
        try {
            return client().edgeStatus(name);
        } catch (ClientException e) {
            Optional<Json> own = e.status() != 403
                    ? Optional.empty()
                    : ServedRoutes.of(client()).edges().stream()
                            .filter(edge -> edge.get("name").text("").equals(name.replaceFirst("^/", "")))
                            .findFirst();
            if (e.status() == 404) {
                throw new CommandException(
                        "There is no load balancer '" + name + "'. 'slipway package install edge' installs one.");
            }
            return own.orElseThrow(() -> e).with("certificates", Json.array(List.of()));
        }
    }

    private void print(List<Json> routes) {
        Table table = new Table("SERVICE", "ROUTE", "STATE", "OPEN", "REQUESTS", "ERRORS");
        for (Json route : routes) {
            List<Json> backends = route.get("backends").items();
            long up = backends.stream()
                    .filter(one -> one.get("state").text("").equals("up"))
                    .count();
            row(table, route.get("service").text(""), ServedRoutes.ways(route), up + " up", route);
            backends.forEach(one -> row(
                    table,
                    "",
                    "  " + one.get("address").text(""),
                    one.get("state").text(""),
                    one));
        }
        table.print(terminal());
    }

    private static void row(Table table, String service, String route, String state, Json counts) {
        table.row(
                service,
                route,
                state,
                Format.number(counts.get("open").number(0)),
                Format.number(counts.get("requests").number(0)),
                Format.number(counts.get("errors").number(0)));
    }
}
