package io.slipway.cli.status;

import io.slipway.cli.app.Workload;
import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.cli.connection.WebBrowser;
import io.slipway.client.SchedulerInfo;
import io.slipway.client.json.Json;
import io.slipway.deploy.watch.UiLinks;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code slipway open}. */
@Command(
        name = "open",
        description = "Opens the web UI in a browser: the dashboard, or the page of an app, a pod or a group.",
        footer = {
            "%nThe browser is $BROWSER, else that of the desktop. Without one, the address is only printed.",
            "For a cluster that you started with 'slipway up', the address logs the browser in.",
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
        String page = address();
        String address = context().link(page);
        if (json()) {
            terminal().json(Json.object().with("url", address));
            return;
        }
        terminal().line(address);
        if (!print) {
            WebBrowser.of(context().environment())
                    .ifPresent(browser -> browser.open(
                            address.equals(page)
                                    ? page
                                    : context().clusters().redirect(address).toString()));
        }
    }

    /** Asks the cluster first, so that a wrong id or address is reported here and not in a browser. */
    private String address() {
        String master = context().answering(url()).toString();
        String path = "/" + id.replaceAll("^/+|/+$", "");
        if (path.equals("/")) {
            SchedulerInfo _ = client().info();
            return UiLinks.dashboard(master);
        }
        if (client().groups().find(path).isPresent()) {
            return UiLinks.group(master, path);
        }
        return UiLinks.service(master, Workload.get(client(), "app", path).id());
    }
}
