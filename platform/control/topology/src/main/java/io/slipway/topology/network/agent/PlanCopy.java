package io.slipway.topology.network.agent;

import io.slipway.http.FeedFollower;
import io.slipway.http.HttpRequest;
import io.slipway.runtime.time.Pause;
import io.slipway.topology.network.plan.NetworkPlan;
import java.time.Duration;

/** Fetches the leader's plan for an agent. */
public final class PlanCopy implements FeedFollower.Copy {
    private static final Duration AFTER_REFUSAL = Duration.ofSeconds(5);

    private final AgentNetwork network;
    private String version = "";

    /** Passes each new plan to the network. */
    public PlanCopy(AgentNetwork network) {
        this.network = network;
    }

    @Override
    public HttpRequest request() {
        return HttpRequest.get(NetworkPlan.PATH + "?since=" + version);
    }

    @Override
    public void accept(byte[] bytes) {
        NetworkPlan.Page page = NetworkPlan.JSON.read(bytes, NetworkPlan.Page.class);
        page.plan().ifPresent(plan -> network.offer(plan, page.version()));
        version = page.version();
    }

    /** Masters of 0.2.0 do not know the path, and have no such network. */
    @Override
    public void refused(int status) {
        if (status == 403 || status == 404) {
            network.expectNoPlan();
            Pause.unlessInterrupted(AFTER_REFUSAL);
        }
    }
}
