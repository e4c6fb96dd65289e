package io.slipway.scheduler.launch;

import io.slipway.mesosapi.Offer;
import io.slipway.runtime.loop.EventLoop;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Processes offers in the order of their arrival. All offers that arrived since the last plan go into the next one,
 * except that those promised to an app get a plan of their own first. A
 * plan is carried out in parts, so that other tasks can run on the loop in between. On the owner's loop.
 */
public final class OfferProcessor {
    private final EventLoop loop;
    private final Function<List<Offer>, LaunchPlan> plan;
    private final Predicate<LaunchPlan> part;
    private List<Offer> offers = new ArrayList<>();
    private @Nullable LaunchPlan current;
    private long generation;
    private boolean posted;

    /**
     * @param plan creates the plan for a list of offers
     * @param part carries out the next part of a plan; returns false on failure, which ends the plan
     */
    public OfferProcessor(EventLoop loop, Function<List<Offer>, LaunchPlan> plan, Predicate<LaunchPlan> part) {
        this.loop = loop;
        this.plan = plan;
        this.part = part;
    }

    /** Adds new offers. */
    public void add(List<Offer> more) {
        offers.addAll(more);
        if (!posted) {
            go();
        }
    }

    /** The subscription ended, and with it all its offers. */
    public void forget() {
        generation++;
        posted = false;
        current = null;
        offers = new ArrayList<>();
    }

    private void go() {
        posted = false;
        LaunchPlan present = current;
        if (present == null) {
            List<List<Offer>> groups = Offer.byPromise(offers);
            offers = new ArrayList<>();
            groups.stream().skip(1).forEach(offers::addAll);
            present = plan.apply(groups.get(0));
        }
        boolean goesOn = part.test(present) && !present.isDone();
        current = goesOn ? present : null;
        if (goesOn || !offers.isEmpty()) {
            post();
        }
    }

    /** Runs after the tasks that are already on the loop. */
    private void post() {
        posted = true;
        long mine = generation;
        Runnable next = () -> {
            if (mine == generation) {
                go();
            }
        };
        try {
            loop.execute(next);
        } catch (RejectedExecutionException e) {
            EventLoop.Timer unused = loop.schedule(Duration.ZERO, next);
        }
    }
}
