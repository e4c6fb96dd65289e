package io.slipway.cli.image;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.client.Images;
import io.slipway.client.json.Json;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Tells builds where to push. */
@Command(
        name = "registry",
        description = "Prints the address of the cluster's registry with rights by team.",
        footer = {"%nExamples:", "  slipway image registry", "  slipway image registry --certificate > ca.crt"})
final class ImageRegistry extends ApiCommand {

    @Option(names = "--certificate", description = "Print its own certificate, for a machine outside the cluster.")
    private boolean certificate;

    ImageRegistry(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        List<Images.Registry> all = client().images().registries();
        if (json()) {
            terminal().json(Json.records(all));
            return;
        }
        if (all.size() != 1) {
            throw new CommandException("the cluster has " + all.size()
                    + " registries with security.teams outside teams;"
                    + (all.isEmpty() ? " install the package registry" : " set the variable REGISTRY to one of them"));
        }
        Images.Registry registry = all.get(0);
        terminal()
                .line(
                        certificate
                                ? registry.certificate()
                                        .orElseThrow(() -> new CommandException(
                                                "the registry has no option security.own-certificate"))
                                        .strip()
                                : registry.addresses().get(0));
    }
}
