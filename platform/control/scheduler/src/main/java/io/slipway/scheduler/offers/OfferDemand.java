package io.slipway.scheduler.offers;

import io.slipway.framework.MasterConnection;
import io.slipway.mesosapi.Call;
import io.slipway.runtime.loop.EventLoop;
import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Reports to the master the scheduler's roles, and for which of them it needs offers (calls SUPPRESS, REVIVE and
 * UPDATE_FRAMEWORK). Roles without waiting instances are suppressed at once. They are revived when there are new
 * instances, a back-off ends or resources become free; at most once per {@link #PAUSE}. On the owner's loop.
 */
public final class OfferDemand {
    /** The minimum time between two calls for offers. */
    static final Duration PAUSE = Duration.ofMillis(250);

    /**
     * The maximum time between two calls for offers while instances wait: offers that would fit now may still be
     * filtered.
     */
    public static final Duration REPEAT = Duration.ofSeconds(30);

    private final EventLoop loop;
    private final MasterConnection link;
    private final OfferRoles roles;
    private final Supplier<MasterConnection.Registration> registration;
    /** The scheduler's roles as last sent to the master, and the suppressed ones among them. */
    private Set<String> registered = Set.of();

    private final Set<String> suppressed = new TreeSet<>();
    /** The roles to revive with the next call. */
    private final Set<String> revived = new TreeSet<>();

    private boolean registeredBorrowing;
    private long lastNanos;
    private boolean everCalled;
    private EventLoop.@Nullable Timer pending;

    /** @param registration returns the current registration, with the roles from {@link #registerRoles} */
    public OfferDemand(
            EventLoop loop,
            MasterConnection link,
            OfferRoles roles,
            Supplier<MasterConnection.Registration> registration) {
        this.loop = loop;
        this.link = link;
        this.roles = roles;
        this.registration = registration;
    }

    /** Returns the roles for a registration, which is about to be sent. */
    public RegisteredRoles registerRoles() {
        registered = roles.all();
        registeredBorrowing = roles.borrows();
        suppressed.clear();
        suppressed.addAll(registered);
        suppressed.removeAll(roles.wanted());
        return new RegisteredRoles(registered, Set.copyOf(suppressed), registeredBorrowing);
    }

    /** The roles of a registration with the master. */
    public record RegisteredRoles(Set<String> roles, Set<String> suppressed, boolean borrows) {}

    /** The scheduler has subscribed to the master. */
    public void begin() {
        everCalled = false;
        cancel();
    }

    /** Something changed: the roles {@code more} can use offers now. */
    public void demand(Set<String> more) {
        if (!link.isSubscribed()) {
            return;
        }
        suppressIdle();
        revived.addAll(more);
        if (revived.isEmpty() && isRegistrationCurrent()) {
            cancel();
        } else if (pending == null) {
            long since = loop.clock().nanoTime() - lastNanos;
            if (!everCalled || since >= PAUSE.toNanos()) {
                updateMaster();
            } else {
                pending = loop.schedule(PAUSE.minusNanos(since), this::updateMaster);
            }
        }
    }

    private boolean isRegistrationCurrent() {
        return registered.equals(roles.all()) && registeredBorrowing == roles.borrows();
    }

    private void suppressIdle() {
        Set<String> idle = new TreeSet<>(registered);
        idle.removeAll(suppressed);
        idle.removeAll(roles.wanted());
        if (!idle.isEmpty()) {
            suppressed.addAll(idle);
            revived.removeAll(idle);
            link.call(new Call.Suppress(idle));
        }
    }

    private void updateMaster() {
        pending = null;
        everCalled = true;
        lastNanos = loop.clock().nanoTime();
        if (!isRegistrationCurrent()) {
            MasterConnection.Registration now = registration.get();
            link.call(new Call.UpdateFramework(now.framework(), now.suppressedRoles()));
        }
        if (!revived.isEmpty()) {
            suppressed.removeAll(revived);
            link.call(new Call.Revive(revived));
            revived.clear();
        }
    }

    private void cancel() {
        revived.clear();
        if (pending != null) {
            pending.cancel();
            pending = null;
        }
    }
}
