package io.slipway.topology.network.agent;

import io.slipway.http.FeedFollower;
import io.slipway.http.HttpRequest;
import io.slipway.topology.network.plan.NetworkPlan;

/** Fetches the leader's plan for an agent. */
public final class PlanCopy implements FeedFollower.Copy {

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
}
