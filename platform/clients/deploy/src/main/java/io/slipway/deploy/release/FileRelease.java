package io.slipway.deploy.release;

import io.slipway.client.App;
import io.slipway.client.ClientException;
import io.slipway.definitions.DeployException;
import io.slipway.definitions.comparison.BuildInfo;
import io.slipway.definitions.file.ClusterCheck;
import io.slipway.definitions.file.Definition;
import io.slipway.definitions.file.Specification;
import io.slipway.definitions.file.SubmissionCheck;
import io.slipway.definitions.file.Variables;
import io.slipway.definitions.translation.Kind;
import io.slipway.definitions.translation.TranslatedDefinition;
import io.slipway.deploy.Event;
import io.slipway.deploy.compose.ComposeDeployment;
import io.slipway.deploy.compose.ComposeFiles;
import io.slipway.runtime.text.SourceText;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads, checks and releases the file of an app, a pod, a group or a job, or the files of a Compose project. */
public record FileRelease(Releaser releaser, Choices chosen) {
    /**
     * What the caller has chosen.
     *
     * @param registry for built images, instead of the package's
     * @param job the command of a further job
     */
    public record Choices(
            Map<String, String> variables,
            List<Path> variableFiles,
            ComposeFiles compose,
            Optional<String> registry,
            Optional<String> job,
            boolean removeOrphans) {}

    /** @param files {@code -} stands for the caller's input */
    public Event.Result run(List<String> files) {
        Map<String, String> values = values();
        ComposeFiles.Found found = chosen.compose.find(releaser.caller(), files, values);
        List<SourceText> texts = found.texts();
        if (ComposeFiles.isCompose(texts.get(0))) {
            return releaser.release(
                    new ComposeDeployment.Request(
                            texts,
                            values,
                            found.options(),
                            chosen.registry,
                            chosen.removeOrphans,
                            releaser.terms().dryRun()),
                    chosen.job.orElse(null));
        } else if (texts.size() > 1 || chosen.compose.isUsed() || chosen.registry.isPresent()) {
            throw DeployException.invalid("several files and the options for Compose need a Compose file, but "
                    + texts.get(0).name() + " has no 'services'.");
        }
        return release(definition(files.get(0), texts.get(0), values));
    }

    private Map<String, String> values() {
        return Variables.all(
                releaser.caller(), releaser.terms().chosen().build(), chosen.variableFiles, chosen.variables);
    }

    private Definition definition(String file, SourceText text, Map<String, String> values) {
        String name = file.equals("-") ? "standard input" : "'" + file + "'";
        chosen.variables.keySet().stream()
                .filter(one -> !text.text().contains("${" + one + "}"))
                .forEach(one -> releaser.caller()
                        .note("--var " + one + " has no effect: " + name + " does not contain ${" + one + "}"));
        return Definition.filled(releaser.caller(), text, name, values).withFilesBeside(file);
    }

    private Event.Result release(Definition file) {
        TranslatedDefinition translated = SubmissionCheck.releasing(file);
        if (translated.kind() == Kind.JOB) {
            refuseOptionsOfApps();
            return new JobRelease(releaser, file, translated).run();
        }
        releaser.terms()
                .warn(
                        releaser
                                .patiently(() -> new ClusterCheck(releaser.client()).missingCertificates(translated))
                                .stream()
                                .map(fault -> file.as(translated).finding(fault).placed())
                                .toList(),
                        releaser.caller()::warn);
        releaser.terms().fallBackOn(SubmissionCheck.policy(file, translated));
        Orphans orphans = new Orphans(releaser.caller(), releaser.client());
        List<App> absent = translated.kind() == Kind.GROUP
                ? releaser.patiently(() -> orphans.of(Specification.of(translated.json()), chosen.removeOrphans))
                : List.of();
        if (!chosen.removeOrphans) { // they are named after the release
            releaser.terms().warn(absent.stream().map(Orphans::warning).toList(), text -> {});
        }
        releaser.terms().absent(absent, chosen.removeOrphans);
        Event.Result result = releaser.release(file.as(translated), chosen.job.orElse(null));
        orphans.handle(absent, chosen.removeOrphans, releaser.terms().dryRun());
        return result;
    }

    private void refuseOptionsOfApps() {
        ReleaseTerms.Choices given = releaser.terms().chosen();
        if (given.strategy() != null
                || !given.staging().fields().isEmpty()
                || given.moveHosts()
                || chosen.job.isPresent()
                || chosen.removeOrphans) {
            throw DeployException.invalid("this file has a job, which is replaced at once; leave out --strategy and its"
                    + " options, --job, --move-hosts and --remove-orphans.");
        }
    }

    /** For a dry run of only the definitions. What a release of the file would refuse in it is a warning here. */
    public Event.Result compare(Definition file) {
        Definition sent = file;
        try {
            sent = SubmissionCheck.asking(file);
        } catch (DeployException e) {
            e.findings().forEach(finding -> releaser.caller().warn(finding.placed()));
        }
        Specification desired = Specification.of(sent.json());
        try {
            return releaser.run(desired, List.of(), BuildInfo.NONE);
        } catch (ClientException e) {
            throw e.details().isEmpty() ? e : new DeployException(sent.refusal(e, desired::written));
        }
    }
}
