package io.slipway.deploy;

import io.slipway.definitions.DeployException;
import io.slipway.definitions.comparison.BuildInfo;
import io.slipway.definitions.file.Staging;
import io.slipway.deploy.apply.FolderRun;
import io.slipway.deploy.apply.Leftover;
import io.slipway.deploy.compose.ComposeFiles;
import io.slipway.deploy.release.FileRelease;
import io.slipway.deploy.release.ReleaseTerms;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The choices for an operation of {@link Deployer}, named like the options of the commands. What is null or not set is
 * left to the field {@code release} of a file, or has the default of the commands. Not thread-safe.
 */
public final class DeployOptions {
    private Map<String, String> variables = Map.of();
    private List<Path> variableFiles = List.of();
    private BuildInfo build = BuildInfo.NONE;
    private @Nullable Duration timeout;
    private @Nullable Integer maxFailures;
    private @Nullable String strategy;
    private @Nullable String onNewCommit;
    private @Nullable Duration keepOld;
    private @Nullable Duration holdTimeout;
    private List<String> steps = List.of();
    private List<String> checks = List.of();
    private @Nullable Boolean autoRollback;
    private boolean untilHold;
    private boolean force;
    private boolean strict;
    private boolean moveHosts;
    private @Nullable String job;
    private boolean prune;
    private boolean withoutData;
    private @Nullable String group;
    private List<Path> envFiles = List.of();
    private List<String> profiles = List.of();
    private List<String> hosts = List.of();
    private @Nullable String registry;
    private boolean wipe;
    private Optional<Consumer<String>> confirmation = Optional.empty();
    private boolean preview;
    private boolean takeOver;
    private boolean showEnv;
    private @Nullable Path savePlan;
    private @Nullable Path reviewedPlan;

    /** The values of {@code ${name}} in files. They take precedence over {@link #variableFiles}. */
    public DeployOptions variables(Map<String, String> value) {
        variables = value;
        return this;
    }

    /** Files with lines {@code name=value}, or with a JSON object. */
    public DeployOptions variableFiles(List<Path> value) {
        variableFiles = value;
        return this;
    }

    /** The commit and the build that are recorded with the versions. */
    public DeployOptions build(BuildInfo value) {
        build = value;
        return this;
    }

    /** The time limit of each release. */
    public DeployOptions timeout(@Nullable Duration value) {
        timeout = value;
        return this;
    }

    /** A release fails after so many failed tasks; 0 for no limit. */
    public DeployOptions maxFailures(@Nullable Integer value) {
        maxFailures = value;
        return this;
    }

    /** {@code rolling}, {@code blue-green} or {@code canary}. */
    public DeployOptions strategy(@Nullable String value) {
        strategy = value;
        return this;
    }

    /** What a new commit alone does to tasks: {@code replace} or {@code keep}. */
    public DeployOptions onNewCommit(@Nullable String value) {
        onNewCommit = value;
        return this;
    }

    /** How long the old instances stay after the new ones have all requests. */
    public DeployOptions keepOld(@Nullable Duration value) {
        keepOld = value;
        return this;
    }

    /** How long a release waits for a person. */
    public DeployOptions holdTimeout(@Nullable Duration value) {
        holdTimeout = value;
        return this;
    }

    /** Such as {@code 10:2m} or {@code 50:manual}. */
    public DeployOptions steps(List<String> value) {
        steps = value;
        return this;
    }

    /** Such as {@code error-rate} or {@code command: ./smoke-test.sh}. */
    public DeployOptions checks(List<String> value) {
        checks = value;
        return this;
    }

    /** Whether a failed rolling release is rolled back. Without a choice, it is where that cannot harm data. */
    public DeployOptions autoRollback(boolean value) {
        autoRollback = value;
        return this;
    }

    /** Ends with {@link DeployException.Code#HELD} when a release waits for a person. */
    public DeployOptions untilHold(boolean value) {
        untilHold = value;
        return this;
    }

    /** Cancels other deployments, and prunes what was changed by hand. */
    public DeployOptions force(boolean value) {
        force = value;
        return this;
    }

    /** Takes the hosts of the new versions from the apps that have them, as soon as those versions are live. */
    public DeployOptions moveHosts(boolean value) {
        moveHosts = value;
        return this;
    }

    /** Counts warnings as errors. */
    public DeployOptions strict(boolean value) {
        strict = value;
        return this;
    }

    /** For a file: a shell command that has to succeed before the new version starts. */
    public DeployOptions job(@Nullable String value) {
        job = value;
        return this;
    }

    /** Removes what has left the folder, or the group of a file. Data stays. */
    public DeployOptions prune(boolean value) {
        prune = value;
        return this;
    }

    /** For a rollback: also goes back to a version that lacks a volume. The data stays. */
    public DeployOptions withoutData(boolean value) {
        withoutData = value;
        return this;
    }

    /** For Compose: the group, instead of the name of the project. */
    public DeployOptions group(@Nullable String value) {
        group = value;
        return this;
    }

    /** For Compose: read instead of {@code .env}. */
    public DeployOptions envFiles(List<Path> value) {
        envFiles = value;
        return this;
    }

    /** For Compose: the profiles that also run. */
    public DeployOptions profiles(List<String> value) {
        profiles = value;
        return this;
    }

    /** For Compose: the host names at edge. */
    public DeployOptions hosts(List<String> value) {
        hosts = value;
        return this;
    }

    /** For Compose: where built images are pushed, instead of the package {@code registry}. */
    public DeployOptions registry(@Nullable String value) {
        registry = value;
        return this;
    }

    /** For a folder, with {@link #prune}: also deletes volumes, topics, secrets and teams. */
    public DeployOptions wipe(boolean value) {
        wipe = value;
        return this;
    }

    /**
     * Gets a question before data is deleted, and may throw to decline. Without it, only {@link #wipe} deletes data,
     * and a change such as a shorter retention is refused.
     */
    public DeployOptions confirmation(Consumer<String> value) {
        confirmation = Optional.of(value);
        return this;
    }

    /** For a folder: all at its path is deleted unless it is applied again in time. */
    public DeployOptions preview(boolean value) {
        preview = value;
        return this;
    }

    /** For a folder: takes objects that belong to another one. */
    public DeployOptions takeOver(boolean value) {
        takeOver = value;
        return this;
    }

    /** For a folder: its plan also has the values that may be passwords. */
    public DeployOptions showEnv(boolean value) {
        showEnv = value;
        return this;
    }

    /** For a folder: where planning saves hashes of the plan, for {@link #reviewedPlan}. */
    public DeployOptions savePlan(@Nullable Path value) {
        savePlan = value;
        return this;
    }

    /** For a folder: it is only applied if it does what this saved plan has shown. */
    public DeployOptions reviewedPlan(@Nullable Path value) {
        reviewedPlan = value;
        return this;
    }

    ReleaseTerms.Choices forRelease() {
        if (onNewCommit != null && !onNewCommit.matches("replace|keep")) {
            throw DeployException.invalid("--on-new-commit is '" + onNewCommit + "'; expected replace or keep.");
        }
        return new ReleaseTerms.Choices(
                timeout,
                maxFailures,
                strategy,
                onNewCommit,
                Staging.json(steps, checks, keepOld, holdTimeout),
                autoRollback,
                untilHold,
                force,
                strict,
                moveHosts,
                build);
    }

    FileRelease.Choices forFiles() {
        return new FileRelease.Choices(
                variables,
                variableFiles,
                new ComposeFiles(group, envFiles, profiles, hosts, strict),
                Optional.ofNullable(registry),
                Optional.ofNullable(job),
                prune);
    }

    FolderRun.Choices forFolder() {
        return new FolderRun.Choices(
                variables,
                variableFiles,
                new Leftover.Rights(prune, wipe, force),
                confirmation,
                preview,
                takeOver,
                showEnv,
                Optional.ofNullable(savePlan),
                Optional.ofNullable(reviewedPlan));
    }

    boolean allowsLessData() {
        return withoutData;
    }
}
