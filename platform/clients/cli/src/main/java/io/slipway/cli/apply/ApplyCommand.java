package io.slipway.cli.apply;

import io.slipway.cli.app.Definition;
import io.slipway.cli.apply.kinds.Cluster;
import io.slipway.cli.apply.kinds.ObjectKind;
import io.slipway.cli.apply.kinds.OwnVolumes;
import io.slipway.cli.apply.source.FolderReader;
import io.slipway.cli.apply.source.Source;
import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Consent;
import io.slipway.cli.connection.Context;
import io.slipway.cli.deploy.BuildInfo;
import io.slipway.cli.deploy.ReleaseOptions;
import io.slipway.cli.deploy.Releaser;
import io.slipway.cli.deploy.VariableOptions;
import io.slipway.cli.release.ReleaseProgress;
import io.slipway.cli.terminal.Terminal;
import io.slipway.client.ClientException;
import io.slipway.client.Folders;
import io.slipway.client.json.Json;
import io.slipway.runtime.text.Format;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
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
    private static final int OUTDATED = 8;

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

    @Option(names = "--show-env", description = "Also show values that may be passwords, such as those of env.")
    private boolean showsEnv;

    @Option(names = "--save-plan", paramLabel = "FILE", description = "With --dry-run: save the plan for --plan.")
    private @Nullable Path saved;

    @Option(names = "--plan", paramLabel = "FILE", description = "Apply only if it would do what this plan has shown.")
    private @Nullable Path reviewed;

    @Mixin
    private ReleaseOptions options = new ReleaseOptions();

    private int exitCode;
    private Predicate<String> resolved = warning -> false;

    /** Made by the command tree. */
    ApplyCommand(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        if ((wipe && !prune) || (saved != null && !options.dryRun())) {
            throw CommandException.usage(wipe && !prune ? "--wipe needs --prune." : "--save-plan needs --dry-run.");
        }
        BuildInfo build = variables.buildInfo(context(), Optional.empty());
        Source source = source(build);
        resolved = source::resolves;
        Terminal log = json()
                ? new Terminal(
                        terminal().err(),
                        terminal().err(),
                        terminal().live(),
                        terminal().width())
                : terminal();
        options.forFolder();
        Releaser releaser = new Releaser(
                context().with(log),
                client(),
                options,
                new Releaser.Terms(url(), isClusterConfigured(), build, true, false));
        Cluster cluster = new Cluster(releaser, source, prune);
        Kinds kinds = new Kinds(ObjectKind.of(cluster));
        Records records = new Records(
                client(),
                cluster,
                source,
                build,
                preview ? Optional.of(PreviewTerms.of(source)) : Optional.empty(),
                takeOver);
        boolean check = !options.dryRun()
                || prune
                || source.objects().stream().anyMatch(one -> one.kind().matches("compose|package"));
        Optional<Folders.Folder> earlier = releaser.patiently(() -> records.read(check));
        if (!options.dryRun() && new Unfinished(context(), client(), options).await(source, earlier)) {
            records.read(check);
        }
        Plan plan =
                new Planner(client(), cluster, kinds, records).plan(new Leftover.Rights(prune, wipe, options.force()));
        checkRecords(records, plan);
        PlanReport report = new PlanReport(plan, showsEnv, options.dryRun());
        report.lines().stream().filter(any -> !json() || !options.dryRun()).forEach(log::line);
        review(plan);
        try {
            OwnVolumes volumes = listData(plan, kinds, cluster);
            if (options.dryRun()) {
                exitCode = !plan.fits() ? DOES_NOT_FIT : plan.differs() ? DIFFERS : 0;
            } else {
                confirm(plan);
                apply(new Applier(log, cluster, kinds, records), plan, volumes);
            }
        } finally {
            cluster.warnings().forEach(text -> terminal().note("slipway: warning: " + text));
        }
        if (json()) {
            terminal().json(report.json(cluster.warnings()).with("applied", !options.dryRun()));
        } else {
            terminal().line(conclusion(plan, report));
        }
    }

    private Source source(BuildInfo build) {
        FolderReader reader = new FolderReader(folder, variables.values(context(), build));
        Source source =
                reader.read(Stream.of(variables.files().stream(), Stream.ofNullable(saved), Stream.ofNullable(reviewed))
                        .flatMap(some -> some)
                        .toList());
        variables.given(context()).keySet().stream()
                .filter(name -> !reader.uses(name))
                .forEach(name -> terminal().note("--var " + name + " has no effect: no file contains ${" + name + "}"));
        return source;
    }

    /** A viewer may not ask the masters that. */
    private void checkRecords(Records records, Plan plan) {
        try {
            records.check(plan);
        } catch (ClientException e) {
            if (e.status() / 100 != 4 || e.status() == 401) {
                throw e;
            } else if (e.status() != 403 || !options.dryRun()) {
                throw CommandException.usage("nothing was changed: " + e.getMessage() + ".");
            }
        }
    }

    private void review(Plan plan) {
        if (saved == null && reviewed == null) {
            return;
        }
        ReviewedPlan present = ReviewedPlan.of(plan, client().clusterId().orElse(""), wipe);
        if (reviewed != null) {
            Json json = Definition.of(context(), Definition.text(context(), reviewed.toString()))
                    .json();
            List<String> objections = new ReviewedPlan(json).objections(present);
            if (!objections.isEmpty()) {
                throw new CommandException(
                        OUTDATED,
                        reviewed + " is out of date, so nothing was changed:\n  " + String.join("\n  ", objections)
                                + "\nReview a new dry run.");
            }
        }
        if (saved != null) {
            try {
                Files.writeString(saved, present.json().pretty() + "\n");
            } catch (IOException e) {
                throw new CommandException("cannot write " + saved + ": " + e + ".");
            }
        }
    }

    /** Shows what --wipe deletes, and returns the volumes that go with the pruned workloads. */
    private OwnVolumes listData(Plan plan, Kinds kinds, Cluster cluster) {
        List<String> users = new ArrayList<>();
        for (Leftover one : wipe ? plan.removals() : List.<Leftover>of()) {
            ObjectKind kind = kinds.find(one.item().kind()).orElseThrow();
            kind.listData(one.item().id());
            users.addAll(kind.volumeUsers(one.item().id()));
        }
        OwnVolumes volumes = OwnVolumes.of(cluster, users);
        volumes.list();
        return volumes;
    }

    private void confirm(Plan plan) {
        if (wipe && !plan.removals().isEmpty()) {
            String all = plan.removals().stream().map(Leftover::key).collect(Collectors.joining(", "));
            consent.require(context(), () -> "Delete " + all + " with their data?", "nothing was changed");
        }
    }

    private void apply(Applier applier, Plan plan, OwnVolumes volumes) {
        try {
            applier.apply(plan, wipe);
            volumes.delete();
            applier.records().finished();
        } catch (CommandException e) {
            if (json() && e instanceof ReleaseProgress.Held held) {
                terminal()
                        .json(Json.object()
                                .with("applied", false)
                                .with("outcome", "held")
                                .with("release", held.release()));
            }
            throw new CommandException(
                    e.exitCode() == 2 ? 1 : e.exitCode(),
                    e.getMessage() + "\nThe earlier steps stay applied. Run it again to go on.");
        }
    }

    private String conclusion(Plan plan, PlanReport report) {
        if (options.dryRun()) {
            return report.summary(false) + "."
                    + (plan.fits() ? plan.forecast().map(any -> " It fits.").orElse("") : " It does not fit.")
                    + " Nothing was changed: this was a dry run.";
        }
        String end = preview
                ? " The preview ends in "
                        + Format.duration(Duration.ofSeconds(PreviewTerms.of(plan.source())
                                .sent()
                                .get("seconds")
                                .number(0)))
                        + ", unless it is applied again."
                : "";
        return "Applied " + plan.source().name() + " to " + plan.source().path() + ": " + report.summary(true) + "."
                + end;
    }

    @Override
    protected boolean isRelevant(String warning) {
        return !resolved.test(warning);
    }

    @Override
    protected int exitCode() {
        return exitCode;
    }
}
