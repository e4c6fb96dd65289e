package io.slipway.cli.apply;

import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Consent;
import io.slipway.cli.connection.Context;
import io.slipway.cli.deploy.ReleaseOptions;
import io.slipway.cli.deploy.VariableOptions;
import io.slipway.client.json.Json;
import io.slipway.definitions.DeployException;
import io.slipway.deploy.DeployOptions;
import io.slipway.deploy.Deployer;
import io.slipway.deploy.Event;
import io.slipway.deploy.FolderPlan;
import io.slipway.runtime.text.Format;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Makes a cluster match a folder. */
@Command(
        name = "apply",
        description = {
            "Makes the cluster match a folder of files: teams, secrets, packages, jobs, apps and more.",
            "It checks all files first, finds the order, and rolls a failed release back. A second run changes nothing."
        },
        footer = {
            "%nExit codes: 0 applied, or no difference; 1 failed; 2 a file has errors, and nothing was changed; 3 not"
                    + " live in time; 4 a release was rolled back; 5 waits for a person (--until-hold);"
                    + " 6 a dry run has found"
                    + " differences; 7 they do not fit; 8 the reviewed plan is out of date.",
            "%nOne file names the folder, with a line such as 'folder: {name: store, path: /shop}'. 'slipway export'"
                    + " writes a folder from a cluster.",
            "%nExamples:",
            "  slipway apply cluster/ --dry-run",
            "  slipway apply deploy/ --var env=staging --var image=registry/shop/web:42 --prune",
            "  slipway apply deploy/ --var env=pr-7 --preview",
            "  slipway apply cluster/ --dry-run --save-plan reviewed.plan",
            "  slipway apply cluster/ --plan reviewed.plan"
        })
public final class ApplyCommand extends ApiCommand {
    private static final int DIFFERS = 6;
    private static final int DOES_NOT_FIT = 7;

    @Parameters(paramLabel = "FOLDER", description = "Folder with .yaml, .yml and .json files at any depth.")
    private Path folder = Path.of("");

    @Mixin
    private VariableOptions variables = new VariableOptions();

    @Option(names = "--prune", description = "Remove what this folder has created and no longer has. Data stays.")
    private boolean prune;

    @Option(names = "--wipe", description = "With --prune: also delete volumes, topics, secrets and teams.")
    private boolean wipe;

    @Mixin
    private Consent consent = new Consent();

    @Option(
            names = "--preview",
            description = "Apply it as a preview: all at its path is deleted unless it is applied again in time.")
    private boolean preview;

    @Option(names = "--take-over", description = "Take objects that belong to another folder.")
    private boolean takeOver;

    @Option(names = "--strict", description = "Count warnings as errors, and change nothing if there is one.")
    private boolean strict;

    @Option(names = "--show-env", description = "Also show values that may be passwords, such as those of env.")
    private boolean showsEnv;

    @Option(names = "--save-plan", paramLabel = "FILE", description = "With --dry-run: save the plan for --plan.")
    private @Nullable Path saved;

    @Option(names = "--plan", paramLabel = "FILE", description = "Apply only if it would do what this plan has shown.")
    private @Nullable Path reviewed;

    @Mixin
    private ReleaseOptions options = new ReleaseOptions();

    private int exitCode;

    /** Made by the command tree. */
    ApplyCommand(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        DeployOptions chosen = options.chosen()
                .prune(prune)
                .wipe(wipe)
                .confirmation(question -> consent.require(context(), () -> question, "nothing was changed"))
                .preview(preview)
                .takeOver(takeOver)
                .strict(strict)
                .showEnv(showsEnv)
                .savePlan(saved)
                .reviewedPlan(reviewed);
        variables.addTo(chosen, context(), Optional.empty());
        Deployer deployer = deployer(json() ? context().reporting(this::logBesideJson) : context());
        FolderPlan plan = options.dryRun() ? deployer.plan(folder, chosen) : apply(deployer, chosen);
        if (options.dryRun()) {
            exitCode = !plan.fits() ? DOES_NOT_FIT : plan.differs() ? DIFFERS : 0;
        }
        if (json()) {
            terminal().json(plan.json().with("applied", !options.dryRun()));
        } else {
            terminal().line(conclusion(plan));
        }
    }

    private void logBesideJson(Event event) {
        if (!event.text().isEmpty() && !(options.dryRun() && event instanceof FolderPlan)) {
            terminal().note(event.text());
        }
    }

    private FolderPlan apply(Deployer deployer, DeployOptions chosen) {
        try {
            return deployer.apply(folder, chosen);
        } catch (DeployException e) {
            if (json() && e.code() == DeployException.Code.HELD) {
                terminal()
                        .json(Json.object()
                                .with("applied", false)
                                .with("outcome", "held")
                                .with("release", e.release().orElse("")));
            }
            throw e;
        }
    }

    private String conclusion(FolderPlan plan) {
        if (options.dryRun()) {
            return plan.summary(false) + "."
                    + (plan.fits() ? plan.forecast().map(any -> " It fits.").orElse("") : " It does not fit.")
                    + " Nothing was changed: this was a dry run.";
        }
        return "Applied " + plan.name() + " to " + plan.path() + ": " + plan.summary(true) + "."
                + plan.previewLasts()
                        .map(time -> " The preview ends in " + Format.duration(time) + ", unless it is applied again.")
                        .orElse("");
    }

    @Override
    protected int exitCode() {
        return exitCode;
    }
}
