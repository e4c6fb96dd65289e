package io.slipway.cli.app;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.Context;
import io.slipway.client.App;
import io.slipway.client.Change;
import io.slipway.definitions.file.Definition;
import io.slipway.definitions.file.SubmissionCheck;
import io.slipway.definitions.translation.Kind;
import java.io.File;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Changes fields of an app. */
@Command(
        name = "update",
        description = {
            "Changes fields of the ${PARENT-COMMAND-NAME}.",
            "Other fields keep their values. A file for a pod replaces its whole definition, except for the"
                    + " number of instances."
        },
        footer = {
            "%nExamples:",
            "  slipway ${PARENT-COMMAND-NAME} update /shop/cart 'labels={\"tier\":\"web\"}' --wait",
            "  slipway ${PARENT-COMMAND-NAME} update /shop/cart -f changes.json"
        })
public final class AppUpdate extends ChangeCommand {
    @Parameters(index = "0", paramLabel = "ID", description = "Id of the ${PARENT-COMMAND-NAME}.")
    private String id = "";

    @Parameters(index = "1..*", paramLabel = "NAME=VALUE", description = "Field to change. The value is JSON or text.")
    private List<String> fields = List.of();

    @Option(
            names = {"-f", "--file"},
            paramLabel = "FILE",
            description = "Fields as JSON or YAML. Use - for standard input.")
    private @Nullable String file;

    @Option(names = "--force", description = "Cancel another deployment that is changing it.")
    private boolean force;

    @Mixin
    private StrictOption strict = new StrictOption();

    AppUpdate(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        boolean fileAlone = file == null && fields.size() == 1 && isFile(fields.get(0));
        String source = fileAlone ? fields.get(0) : file;
        if (!fileAlone && (file == null) == fields.isEmpty()) {
            throw CommandException.usage("give the changes as NAME=VALUE or with -f FILE, but not both.");
        }
        Definition written = source == null ? null : Definition.read(context(), source);
        Definition given =
                written == null ? new Definition(Definition.fields(fields), path -> "the arguments") : written;
        Deployed found = Deployed.get(strict.of(client()), noun(), id);
        Change change = SubmissionCheck.updating(given, found instanceof PodWorkload ? Kind.POD : Kind.APP, found.id())
                .sent(json -> written != null && found instanceof PodWorkload pod
                        ? pod.replace(json, force)
                        : found.update(json, force));
        report(change, List.of(found.id()), "Updated " + found.noun() + " " + found.id());
        if (!json() && new App(found.json()).labels().keySet().stream().anyMatch(name -> name.endsWith("_VHOST"))) {
            terminal().note("What its hosts answer now is not checked; 'slipway deploy' does that.");
        }
    }

    /** Pods take their file without {@code -f} too. */
    private boolean isFile(String word) {
        return noun().equals("pod") && (!word.contains("=") || new File(word).exists());
    }
}
