package io.slipway.cli.status;

import io.slipway.cli.app.Apps;
import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.cli.connection.UiLinks;
import io.slipway.client.SchedulerInfo;
import io.slipway.client.json.Json;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code slipway open}. */
@Command(
        name = "open",
        description = "Opens the web UI in a browser: the dashboard, or the page of an app, a pod or a group.",
        footer = {
            "%nThe browser is $BROWSER, else that of the desktop. Without one, the address is only printed.",
            "%nExamples:",
            "  slipway open",
            "  slipway open /shop/cart",
            "  slipway open /shop --print"
        })
public final class OpenCommand extends ApiCommand {
    @Parameters(paramLabel = "SERVICE", arity = "0..1", description = "Id of an app, a pod or a group.")
    private String id = "";

    @Option(names = "--print", description = "Only print the address.")
    private boolean print;

    /** @param context the environment of the command */
    public OpenCommand(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        String address = address();
        if (json()) {
            terminal().json(Json.object().with("url", address));
            return;
        }
        terminal().line(address);
        if (!print) {
            browser().ifPresent(program -> start(program, address));
        }
    }

    /** Asks the cluster first, so that a wrong id or address is reported here and not in a browser. */
    private String address() {
        String path = "/" + id.replaceAll("^/+|/+$", "");
        if (path.equals("/")) {
            SchedulerInfo unused = client().info();
            return UiLinks.dashboard(url());
        }
        if (client().groups().find(path).isPresent()) {
            return UiLinks.group(url(), path);
        }
        return UiLinks.service(
                url(),
                client().pods().find(path).isPresent()
                        ? path
                        : Apps.get(client(), path).id());
    }

    private Optional<String> browser() {
        Map<String, String> environment = context().environment();
        if (!environment.getOrDefault("BROWSER", "").isBlank()) {
            return Optional.ofNullable(environment.get("BROWSER"));
        }
        if (System.getProperty("os.name", "").startsWith("Mac")) {
            return Optional.of("open");
        }
        boolean desktop = environment.containsKey("DISPLAY") || environment.containsKey("WAYLAND_DISPLAY");
        return desktop ? Optional.of("xdg-open") : Optional.empty();
    }

    private static void start(String program, String address) {
        try {
            Process unused = new ProcessBuilder(program, address)
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start();
        } catch (IOException e) {
            throw new CommandException("cannot start the browser '" + program + "': " + e.getMessage()
                    + ". Set $BROWSER, or open the address yourself.");
        }
    }
}
