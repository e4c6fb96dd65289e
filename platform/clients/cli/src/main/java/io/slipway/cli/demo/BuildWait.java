package io.slipway.cli.demo;

import io.slipway.client.AgentPool;
import io.slipway.client.ClientException;
import io.slipway.client.SlipwayClient;
import io.slipway.runtime.codes.WaitCode;
import java.util.Optional;

/** Why a build waits. The pool is asked, because the controller only knows that it has no agent. */
final class BuildWait {
    private BuildWait() {}

    /** Empty if the job does not wait, or the reason is not known yet. */
    static String reason(SlipwayClient client, String job) {
        try {
            return reason(client.agentPool(CiResources.AGENTS).status(), job);
        } catch (ClientException e) {
            return "The pool does not tell why: " + e.getMessage();
        }
    }

    static String reason(AgentPool.Status pool, String job) {
        return pool.controllers().stream()
                .flatMap(controller -> controller.queue().stream())
                .filter(build -> build.job().equals(job))
                .findFirst()
                .map(build -> build.reason().orElse("")
                        + (build.code().equals(Optional.of(WaitCode.NO_OFFERS.text()))
                                ? "; 'slipway app list' shows what uses them, 'slipway app scale APP 0' stops an app"
                                : ""))
                .orElse("");
    }
}
