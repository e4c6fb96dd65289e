package io.slipway.access.policy;

import io.slipway.replication.Decision;
import io.slipway.replication.ReplicatedLog;
import io.slipway.replication.Shell;
import io.slipway.runtime.component.ComponentContext;
import io.slipway.runtime.loop.EventLoop;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The shell of {@link PolicyCore}, in the log under the name {@code policies}. Thread-safe. */
public final class Policies {
    private static final Logger LOG = LoggerFactory.getLogger(Policies.class);

    private final PolicyCore core = new PolicyCore();
    private final Shell<PolicyCore, PolicyRecord, Void> shell;
    private final boolean logins;
    private final BooleanSupplier founding;
    private volatile boolean leads;

    /** The policies after a change, and the answer for who asked for it. */
    public record Changed<T>(PolicyState state, T answer) {}

    private Policies(EventLoop loop, ReplicatedLog log, boolean logins, BooleanSupplier founding) {
        this.logins = logins;
        this.founding = founding;
        this.shell = new Shell<>(loop, log, "policies", core, effect -> {}, new Leadership());
    }

    /**
     * Joins the log, which must not have been started yet.
     *
     * @param logins without them no policy has an effect
     * @param founding whether this master leads a log that was empty; such a cluster enforces policies and hides
     *     definitions from the start
     */
    public static Policies start(
            ComponentContext context, ReplicatedLog log, boolean logins, BooleanSupplier founding) {
        return new Policies(context.loop(), log, logins, founding);
    }

    /** The policies as this master knows them. */
    public PolicyState state() {
        return logins ? core.state() : PolicyState.EMPTY;
    }

    /** Whether the {@link #state} is that of the whole log. Other components may begin to lead a moment earlier. */
    public boolean isCurrent() {
        return leads || !logins;
    }

    /** Decides on the event loop, and answers when the result is durable. Fails like {@link Shell#submit}. */
    public <T> CompletableFuture<T> change(Function<PolicyState, Changed<T>> decide) {
        return shell.submit((present, now) -> {
            Changed<T> changed = decide.apply(present.state());
            return new Decision<>(present.state().recordsTo(changed.state()), List.of(), changed.answer());
        });
    }

    private final class Leadership implements Shell.LeadershipListener<PolicyCore> {
        @Override
        public void leading(PolicyCore present) {
            if (logins && founding.getAsBoolean()) {
                var unused = shell.submitNow((empty, now) ->
                        new Decision<>(List.of(new PolicyRecord.Switched(true, true)), List.of(), true));
            } else if (logins && !present.state().enforces()) {
                LOG.warn("policies are not enforced, so developers control the agents; see 'slipway policy report'");
            }
            leads = true;
        }

        @Override
        public void following() {
            leads = false;
        }
    }
}
