package io.slipway.cli.app;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.client.json.Json;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Prints the digest that an app runs, for promoting it. */
@Command(
        name = "image",
        description = {
            "Prints the image that all instances of the ${PARENT-COMMAND-NAME} run, with its digest.",
            "The exit code is 1 during a release or deployment, if an instance is not healthy, or if instances differ."
        },
        footer = {
            "%nExamples:",
            "  slipway ${PARENT-COMMAND-NAME} image /shop/staging/web",
            "  image=$(slipway ${PARENT-COMMAND-NAME} image /shop/staging/web) &&",
            "    slipway deploy -f web.yaml --var env=prod --var image=$image"
        })
public final class AppImage extends ApiCommand {
    @Parameters(paramLabel = "ID", description = "Id of the ${PARENT-COMMAND-NAME}.")
    private String id = "";

    @Option(names = "--container", paramLabel = "NAME", description = "The container, in a pod with several images.")
    private String container = "";

    AppImage(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        String found = Deployed.get(client(), noun(), id).id();
        Map<String, String> images = client().images().running(found);
        String image = container.isEmpty() && images.size() == 1
                ? images.values().iterator().next()
                : images.get(container);
        if (image == null) {
            throw CommandException.usage("--container" + (container.isEmpty() ? " is missing" : " '" + container + "'")
                    + ": the containers of " + found + " with an image are " + String.join(", ", images.keySet())
                    + ".");
        }
        if (json()) {
            terminal()
                    .json(Json.object()
                            .with("id", found)
                            .with("image", image)
                            .with("digest", image.substring(image.indexOf('@') + 1)));
        } else {
            terminal().line(image);
        }
    }
}
