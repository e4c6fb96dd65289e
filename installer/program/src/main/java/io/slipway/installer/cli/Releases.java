package io.slipway.installer.cli;

import io.slipway.installer.plan.ReleaseId;
import io.slipway.installer.release.ReleaseArchive;
import io.slipway.installer.state.StateException;
import io.slipway.installer.state.StateFolder;
import io.slipway.runtime.version.Build;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Remembers the archives of the current release, the previous one, and the target of a rollback. */
final class Releases {
    private static final String CURRENT = "release";
    private static final String PREVIOUS = "release-previous";

    /** The target of an unfinished rollback; empty if there is none. */
    private static final String ROLLBACK = "rollback";

    /** Not empty during an upgrade. */
    private static final String UPGRADE = "upgrade";

    private final StateFolder state;
    private final Function<Path, ReleaseArchive> archives;
    private final Supplier<ReleaseArchive> offered;
    private Optional<ReleaseArchive> substitute = Optional.empty();

    /** @param offered the release for the first deployment */
    Releases(StateFolder state, Function<Path, ReleaseArchive> archives, Supplier<ReleaseArchive> offered) {
        this.state = state;
        this.archives = archives;
        this.offered = offered;
    }

    private Optional<ReleaseArchive> saved(String name) {
        return file(name).map(archives);
    }

    private Optional<Path> file(String name) {
        return state.read(name).filter(text -> !text.isEmpty()).map(state.path()::resolve);
    }

    /** Relative if possible, so that the folder can be moved or restored elsewhere. */
    private String text(ReleaseArchive archive) {
        Path file = archive.file();
        return (file.startsWith(state.path()) ? state.path().relativize(file) : file).toString();
    }

    /** The archive of the current release. The first deployment sets it, upgrades change it. */
    ReleaseArchive expected() {
        return substitute.or(() -> saved(CURRENT)).orElseGet(offered);
    }

    /** For this run, an archive takes the place of the current one. Only {@link #restoring} saves that. */
    void substitute(ReleaseArchive release) {
        substitute = Optional.of(release);
    }

    /** Whether the archive of the current release is missing, as in a folder that came from a backup. */
    boolean isLost() {
        return file(CURRENT).filter(file -> !Files.isReadable(file)).isPresent();
    }

    /** Makes the release of a restore the current one. */
    void restoring(ReleaseArchive release) {
        if (!file(CURRENT).equals(Optional.of(release.file()))) {
            state.write(CURRENT, text(release));
        }
        if (file(PREVIOUS).filter(file -> !Files.isReadable(file)).isPresent()) {
            state.write(PREVIOUS, "");
        }
    }

    /** Saves the release of the first deployment. */
    void deploying(ReleaseArchive release) {
        if (file(CURRENT).isEmpty()) {
            state.write(CURRENT, text(release));
        }
    }

    /**
     * The name of the current release; its archive may no longer exist.
     *
     * @throws StateException if nothing was deployed yet
     */
    String currentName() {
        return deployed().getFileName().toString().replaceAll("^slipway-|\\.tar\\.gz$", "");
    }

    /** Why this installer does not work with the current release; empty if it does, or nothing was deployed yet. */
    Optional<String> tooOld() {
        return file(CURRENT).flatMap(any -> ReleaseId.tooOld(currentName(), "the cluster"));
    }

    /** @throws StateException if the current release is {@link #tooOld} */
    void requireSupported() {
        tooOld().ifPresent(why -> {
            throw new StateException(why + ". No host was changed. Run 'slipway install upgrade' with the command of "
                    + Build.OLDEST_SUPPORTED + " first: see docs/cluster/upgrading.md.");
        });
    }

    private Path deployed() {
        return file(CURRENT)
                .orElseThrow(() ->
                        new StateException("nothing was deployed from this folder yet; use 'slipway install deploy'."));
    }

    /** Whether an upgrade to this release would only continue or repeat an earlier command. */
    boolean isCurrent(ReleaseArchive release) {
        return isSame(deployed(), release);
    }

    /**
     * Makes another release the current one. This ends an unfinished rollback.
     *
     * @throws StateException if nothing was deployed yet
     */
    void upgrade(ReleaseArchive fresh) {
        Path before = deployed();
        state.write(ROLLBACK, "");
        if (isSame(before, fresh)) {
            state.write(CURRENT, text(fresh));
        } else {
            // The release of a failed upgrade never ran on all hosts, so a rollback skips it.
            if (state.read(UPGRADE).orElse("").isEmpty()) {
                state.write(PREVIOUS, state.read(CURRENT).orElse(""));
            }
            state.write(UPGRADE, "begun");
            state.write(CURRENT, text(fresh));
        }
    }

    /** Earlier installers saved the path of the given file; now the archive has another name. */
    private boolean isSame(Path before, ReleaseArchive fresh) {
        return before.equals(fresh.file())
                || (Files.isReadable(before) && archives.apply(before).id().equals(fresh.id()));
    }

    /**
     * The previous release; during an unfinished rollback, its target again.
     *
     * @throws StateException if there is no previous release
     */
    ReleaseArchive previous() {
        return saved(ROLLBACK)
                .or(() -> saved(PREVIOUS))
                .orElseThrow(() -> new StateException("there was no upgrade, so there is no previous release."));
    }

    /** Makes the {@link #previous} release the current one. */
    ReleaseArchive rollback() {
        ReleaseArchive before = previous();
        state.write(ROLLBACK, text(before));
        state.write(UPGRADE, "");
        if (!file(CURRENT).equals(Optional.of(before.file()))) {
            state.write(PREVIOUS, state.read(CURRENT).orElse(""));
            state.write(CURRENT, text(before));
        }
        return before;
    }

    /** Whether hosts may run different releases at the moment. */
    boolean isUpgrading() {
        return Stream.of(UPGRADE, ROLLBACK)
                .anyMatch(name -> !state.read(name).orElse("").isEmpty());
    }

    /** All masters run the current release. Agents may have failed. */
    void mastersUpgraded() {
        if (!state.read(UPGRADE).orElse("").isEmpty()) {
            state.write(UPGRADE, "");
        }
    }

    /** All hosts run the current release, and no rollback is in progress. */
    void completed() {
        mastersUpgraded();
        if (!state.read(ROLLBACK).orElse("").isEmpty()) {
            state.write(ROLLBACK, "");
        }
    }

    /** The archives that an upgrade, a rollback or a new host may need. */
    List<Path> files() {
        return Stream.of(CURRENT, PREVIOUS, ROLLBACK)
                .flatMap(name -> file(name).stream())
                .toList();
    }
}
