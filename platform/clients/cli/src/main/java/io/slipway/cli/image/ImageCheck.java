package io.slipway.cli.image;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.Context;
import io.slipway.cli.terminal.Table;
import io.slipway.client.Images;
import io.slipway.client.json.Json;
import io.slipway.runtime.text.Format;
import io.slipway.runtime.text.TextReader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Asks the registry of an image from each agent. */
@Command(
        name = "check",
        description = {
            "Checks whether each agent can pull an image: its engine asks the registry, without pulling.",
            "The exit code is 1 if one cannot."
        },
        footer = {
            "%nExamples:",
            "  slipway image check nginx:1.27",
            "  slipway image check registry.example.com/shop/web:7 --login ~/.docker/config.json"
        })
final class ImageCheck extends EngineCommand {
    @Parameters(paramLabel = "IMAGE", description = "Name of the image, as in an app.")
    private String image = "";

    @Option(
            names = "--login",
            paramLabel = "FILE",
            description = "Docker configuration with a login for the registry. It is sent to the agents.")
    private @Nullable Path login;

    ImageCheck(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        Optional<String> logins = Optional.ofNullable(login).map(ImageCheck::read);
        List<Answer<Images.Check>> answers = ask(node -> client().images().check(node.id(), image, logins));
        Table table = new Table("NODE", "HAS IT", "REGISTRY");
        List<Json> results = new ArrayList<>();
        int failed = 0;
        for (Answer<Images.Check> answer : answers) {
            Images.Check check = answer.value().orElse(new Images.Check(answer.problem(), "", false, List.of()));
            failed += check.problem().isEmpty() ? 0 : 1;
            table.row(
                    answer.node().hostname(),
                    answer.value().isEmpty() ? "?" : check.present() ? "yes" : "no",
                    check.problem().isEmpty() ? "provides " + check.digest() : check.problem());
            results.add(Json.object()
                    .with("node", answer.node().hostname())
                    .with("present", check.present())
                    .with("digest", check.digest())
                    .with("problem", check.problem()));
        }
        if (json()) {
            terminal().json(Json.array(results));
        } else {
            table.print(terminal());
        }
        if (failed > 0) {
            throw new CommandException(
                    failed + " of " + Format.count(answers.size(), "agent") + " cannot pull " + image + ".");
        }
    }

    private static String read(Path file) {
        return new TextReader().read(file).text();
    }
}
