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
import io.slipway.installer.release.ReleaseArchive;
import io.slipway.runtime.files.WholeFile;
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
import java.util.function.Supplier;
import java.util.stream.Stream;

/** What precedes an upgrade or a rollback: the checks that the other release can take over, and the backup. */
public final class ReleaseChange {
    static final String BACKUPS = "backups";
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

    private final Rollout.Setting setting;
    private final Compatibility target;

    ReleaseChange(Rollout.Setting setting) {
        this.setting = setting;
        this.target = Compatibility.of(setting.release());
    }

    /**
     * Checks that the release reads the log. This also works while the masters are down.
     *
     * @param settled returns the last release that all masters have run, if its archive still exists
     * @throws RolloutException if it does not
     */
    public void checkLog(Supplier<Optional<ReleaseArchive>> settled) {
        String release = "release " + setting.release().id().id();
        String remedy = " Nothing was changed. To go back anyway, restore a backup from before the upgrade: see "
                + setting.state().path().resolve(BACKUPS) + " and docs/cluster/upgrading.md.";
        int level = levelOnDisk();
        if (level > Math.max(target.formatLevel(), Compatibility.FIRST_LEVEL)) {
            throw new RolloutException(release + " cannot read the log: it reads up to format level "
                    + target.formatLevel() + ", and the cluster is finalized at level " + level + "." + remedy);
        }
        if (target.formatLevel() == Compatibility.BEFORE_LEVELS
                && (settled.get()
                                .map(Compatibility::of)
                                .filter(last -> last.formatLevel() > target.formatLevel())
                                .isPresent()
                        || ask(
                                        "the release of the leader",
                                        client -> client.masters().format())
                                .flatMap(Function.identity())
                                .isPresent())) {
            throw new RolloutException(release
                    + " cannot read the log: it is an early build of 0.1.0, and a later release has written to the log."
                    + remedy);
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

    /** @throws RolloutException if tasks could not restart, because their programs come with a later release */
    public void checkPrograms() {
        List<String> missing = ask(
                        "the programs of installed packages",
                        client -> Stream.of(
                                        client.apps().list().stream().map(App::json),
                                        client.pods().list().stream().map(Pod::json),
                                        jobs(client).stream().map(Job::json))
                                .flatMap(Function.identity())
                                .flatMap(definition -> missingProgram(definition).stream())
                                .toList())
                .orElse(List.of());
        if (!missing.isEmpty()) {
            throw new RolloutException(
                    "release " + setting.release().id().id() + " lacks programs that tasks need to restart: "
                            + String.join(", ", missing)
                            + ". Nothing was changed. Return each to an earlier version with"
                            + " 'slipway package update NAME --package-version VERSION', remove it,"
                            + " or use --ignore-missing-programs.");
        }
    }

    private static List<Job> jobs(SlipwayClient client) {
        try {
            return client.jobs().list();
        } catch (ClientException e) {
            if (e.status() == 404) { // early builds of 0.1.0
                return List.of();
            }
            throw e;
        }
    }

    private Optional<String> missingProgram(Json definition) {
        return target.missingProgram(definition.toString())
                .map(program -> definition.get("id").text("") + " needs " + program);
    }

    /** Empty if the masters do not answer: changing the release may be what repairs them. */
    private <T> Optional<T> ask(String what, Function<SlipwayClient, T> question) {
        try {
            return Optional.of(question.apply(
                    setting.cluster().answering(setting.inventory().masters())));
        } catch (HostException | ClientException e) {
            setting.progress().accept("warning: cannot check " + what + ": " + e.getMessage());
            return Optional.empty();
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
            WholeFile.write(file, out -> out.write(backup));
            Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
        } catch (HostException | ClientException | IOException e) {
            throw new RolloutException("cannot write the backup " + file + ": " + e.getMessage()
                    + ". No daemon was changed. Fix the cause, or upgrade with --no-backup.");
        }
        setting.state().journal("wrote the backup " + file);
        return file;
    }
}
