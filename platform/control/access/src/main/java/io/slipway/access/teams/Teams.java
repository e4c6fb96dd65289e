package io.slipway.access.teams;

import io.slipway.json.JsonCodec;
import io.slipway.marathonapi.PathId;
import io.slipway.replication.Decision;
import io.slipway.replication.ReplicatedLog;
import io.slipway.replication.Shell;
import io.slipway.runtime.component.ComponentContext;
import io.slipway.runtime.loop.EventLoop;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The shell of {@link TeamsCore}, in the log under the name {@code teams}. Thread-safe. */
public final class Teams {
    /** Reads and writes the types of this package. */
    public static final JsonCodec JSON = TeamsCore.JSON;

    private final TeamsCore core = new TeamsCore();
    private final Shell<TeamsCore, TeamRecord, Void> shell;
    private volatile boolean leads;
    private volatile Optional<PreviewPaths> previews = Optional.empty();

    private Teams(EventLoop loop, ReplicatedLog log) {
        this.shell = new Shell<>(loop, log, "teams", core, effect -> {}, new Leadership());
    }

    /**
     * Joins the log, which must not have been started yet.
     *
     * @param context can be shared with other components
     */
    public static Teams start(ComponentContext context, ReplicatedLog log) {
        return new Teams(context.loop(), log);
    }

    /** The teams in this master's state. */
    public TeamsView view() {
        return previews.map(known -> core.view().withPreviews(known.paths())).orElseGet(core::view);
    }

    /** Sets where previews come from. Their component starts later. */
    public void follow(PreviewPaths paths) {
        previews = Optional.of(paths);
    }

    /**
     * Gives the {@link TeamsView#party} of a path a Unix user, unless it has one. A team of that name keeps it.
     *
     * @return fails like {@link Shell#submit}
     */
    public CompletableFuture<UnixUser> assignUser(PathId path) {
        return assignUser(view().party(path));
    }

    /** The same by the name of the party. */
    public CompletableFuture<UnixUser> assignUser(String party) {
        return shell.submit((state, now) -> state.assignUser(party));
    }

    /** Stores a team, without the rest of its set-up. */
    public CompletableFuture<Team> put(Team team) {
        return shell.submit((state, now) -> state.put(team));
    }

    /** Fails unless this master leads. */
    public CompletableFuture<TeamsView> current() {
        return shell.submit((state, now) -> Decision.reply(state.view()));
    }

    /** Forgets a team and what others share with it, and retires its Unix user. */
    public CompletableFuture<String> remove(String name) {
        return shell.submit((state, now) -> state.remove(name, now));
    }

    /** Returns whether the {@link #view} is that of the whole log. Other components may lead a moment earlier. */
    public boolean isCurrent() {
        return leads && previews.map(PreviewPaths::isCurrent).orElse(true);
    }

    private final class Leadership implements Shell.LeadershipListener<TeamsCore> {
        @Override
        public void leading(TeamsCore state) {
            leads = true;
        }

        @Override
        public void following() {
            leads = false;
        }
    }
}
