package io.slipway.cli.demo;

import io.slipway.client.ClientException;
import io.slipway.client.SlipwayClient;
import io.slipway.client.json.Json;
import io.slipway.runtime.codes.WaitCode;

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

    static String reason(Json pool, String job) {
        Json waiting = pool.get("controllers").items().stream()
                .flatMap(controller -> controller.get("queue").items().stream())
                .filter(build -> build.get("job").text("").equals(job))
                .findFirst()
                .orElse(Json.MISSING);
        String reason = waiting.get("reason").text("");
        return waiting.get("code").text("").equals(WaitCode.NO_OFFERS.text())
                ? reason + "; 'slipway app list' shows what uses them, 'slipway app scale APP 0' stops an app"
                : reason;
    }
}
