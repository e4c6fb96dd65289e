package io.slipway.installer.rollout;

import io.slipway.client.App;
import io.slipway.client.ClientException;
import io.slipway.client.Job;
import io.slipway.client.Pod;
import io.slipway.client.SlipwayClient;
import io.slipway.client.json.Json;
import io.slipway.installer.fleet.Outcome;
import io.slipway.installer.host.HostException;
import io.slipway.installer.inventory.HostSpec;
import io.slipway.installer.release.Compatibility;
import io.slipway.runtime.files.WholeFile;
import io.slipway.runtime.version.Build;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** What precedes an upgrade or a rollback: the checks that the other release can take over, and the backup. */
public final class ReleaseChange {
    static final String BACKUPS = "backups";
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

    private final Rollout.Setting setting;
    private final Compatibility target;
    private final boolean repairs;

    ReleaseChange(Rollout.Setting setting, boolean repairs) {
        this.repairs = repairs;
        this.setting = setting;
        this.target = Compatibility.of(setting.release());
    }

    /**
     * Checks that the release reads the log. This also works while the masters are down.
     *
     * @throws RolloutException if it does not
     */
    public void checkLog() {
        int level = levelOnDisk();
        if (level > target.formatLevel()) {
            throw new RolloutException("release " + setting.release().id().id()
                    + " cannot read the log: it reads up to format level " + target.formatLevel()
                    + ", and the cluster is finalized at level " + level
                    + ". Nothing was changed. To go back anyway, restore a backup from before the upgrade: see "
                    + setting.state().path().resolve(BACKUPS) + " and docs/cluster/upgrading.md.");
        }
    }

    private int levelOnDisk() {
        StepRunner work = new StepRunner(setting);
        Map<HostSpec, Outcome<Integer>> levels = setting.fleet()
                .onAll(
                        setting.inventory().masters(),
                        (spec, host) -> work.steps(host).formatLevel());
        levels.forEach((spec, outcome) -> outcome.failure().ifPresent(failure -> work.fail(spec, failure)));
        work.throwIfMasterFailed("nothing was changed");
        return levels.values().stream().mapToInt(Outcome::orThrow).max().orElseThrow();
    }

    /** @throws RolloutException if a master or an agent is too old to work beside this release */
    public void checkNodes() {
        List<String> old = ask(
                "the versions of the nodes",
                client -> Stream.concat(
                                client.masters().list().stream()
                                        .flatMap(one -> tooOld("master " + one.id(), one.version())),
                                client.nodes().list().stream()
                                        .flatMap(one -> tooOld("agent " + one.hostname(), one.version())))
                        .toList());
        if (!old.isEmpty()) {
            throw new RolloutException(String.join("; ", old) + ". Nothing was changed. Run 'slipway install upgrade'"
                    + " with the command of " + Build.OLDEST_SUPPORTED + " first, and replace joined machines.");
        }
    }

    /** The leader does not know the version of a master that has never answered it. */
    private static Stream<String> tooOld(String node, String version) {
        return version.isEmpty() ? Stream.empty() : Build.parse(version).tooOld(node).stream();
    }

    /** @throws RolloutException if tasks could not restart, because the release lacks their programs */
    public void checkPrograms() {
        List<String> updates = ask(
                "the installed packages",
                client -> client.packages().list().stream()
                        .filter(one -> target.superseded().contains(one.name() + " " + one.version()))
                        .map(one -> "\n  slipway package update " + one.name() + " --app-id " + one.appId()
                                + " --wait    # has " + one.version())
                        .toList());
        if (!updates.isEmpty()) {
            throw new RolloutException("release " + setting.release().id().id()
                    + " no longer has the installed versions of some packages, so their tasks could not restart."
                    + " Nothing was changed. Update them first, or use --ignore-missing-programs:"
                    + String.join("", updates));
        }
        List<String> missing = ask(
                "the programs of installed packages",
                client -> Stream.of(
                                client.apps().list().stream().map(App::json),
                                client.pods().list().stream().map(Pod::json),
                                client.jobs().list().stream().map(Job::json))
                        .flatMap(Function.identity())
                        .flatMap(definition -> missingProgram(definition).stream())
                        .toList());
        if (!missing.isEmpty()) {
            throw new RolloutException(
                    "release " + setting.release().id().id() + " lacks programs that tasks need to restart: "
                            + String.join(", ", missing)
                            + ". Nothing was changed. Return each to an earlier version with"
                            + " 'slipway package update NAME --package-version VERSION', remove it,"
                            + " or use --ignore-missing-programs.");
        }
    }

    private Optional<String> missingProgram(Json definition) {
        return target.missingProgram(definition.toString())
                .map(program -> definition.get("id").text("") + " needs " + program);
    }

    /**
     * Returns the obstacles that a question finds.
     *
     * @throws RolloutException if it gets no answer, unless no master responds and this change may repair them
     */
    private List<String> ask(String what, Function<SlipwayClient, List<String>> question) {
        try {
            return question.apply(
                    setting.cluster().answering(setting.inventory().masters()));
        } catch (ClientException e) {
            throw new RolloutException("cannot check " + what + ": " + e.getMessage()
                    + ". Nothing was changed. Look at 'slipway health', and run the command again.");
        } catch (HostException e) {
            if (!repairs) {
                throw new RolloutException("cannot check " + what + ": " + e.getMessage()
                        + ". Nothing was changed. Fix the cause, or upgrade with --no-backup.");
            }
            setting.progress().accept("warning: cannot check " + what + ": " + e.getMessage());
            return List.of();
        }
    }

    /**
     * Saves the state of the cluster in the installer's folder, and returns the file.
     *
     * @throws RolloutException if that fails
     */
    public Path backUp() {
        Path folder = setting.state().path().resolve(BACKUPS);
        Path file = folder.resolve(TIME.format(setting.clock().now()) + "-before-"
                + setting.release().id().id() + ".backup");
        try {
            byte[] backup = setting.cluster()
                    .answering(setting.inventory().masters())
                    .masters()
                    .backup();
            Files.setPosixFilePermissions(
                    Files.createDirectories(folder), PosixFilePermissions.fromString("rwx------"));
            WholeFile.writePrivate(file, out -> out.write(backup));
            Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
        } catch (HostException | ClientException | IOException e) {
            throw new RolloutException("cannot write the backup " + file + ": " + e.getMessage()
                    + ". No daemon was changed. Fix the cause, or upgrade with --no-backup.");
        }
        setting.state().journal("wrote the backup " + file);
        return file;
    }
}
