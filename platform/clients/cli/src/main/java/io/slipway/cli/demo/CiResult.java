package io.slipway.cli.demo;

import io.slipway.cli.terminal.Table;
import io.slipway.cli.terminal.Terminal;
import io.slipway.client.json.Json;
import java.util.List;
import java.util.Locale;

/**
 * The result of the demo of builds.
 *
 * @param address of the controller
 * @param service its name
 */
record CiResult(List<Step> steps, String address, String service) {
    /** Copies the list. */
    CiResult {
        steps = List.copyOf(steps);
    }

    /**
     * A build and release of one commit.
     *
     * @param live whether this version runs now; otherwise it was rolled back
     * @param says the response of the service afterwards
     * @param waitedMs how long the build waited for an agent
     * @param builtOn the agent
     */
    record Step(String what, String commit, boolean live, String says, long waitedMs, String builtOn) {}

    void print(Terminal terminal, boolean json) {
        if (json) {
            terminal.json(json());
            return;
        }
        terminal.line("");
        Table table = new Table("COMMIT", "CHANGE", "AGENT START", "RELEASE", "RESPONSE");
        for (Step step : steps) {
            table.row(
                    step.commit.substring(0, 7),
                    step.what,
                    String.format(Locale.ROOT, "%.1f s", step.waitedMs / 1000.0),
                    step.live ? "live" : "rolled back",
                    step.says.replaceAll("[0-9a-f]{33}$", ""));
        }
        table.print(terminal);
        terminal.line("");
        terminal.line("Controller:  " + address + " (admin; slipway secret get " + service + "/admin-password)");
        terminal.line("Releases:    slipway app history /demo/greeting");
        terminal.line("Clean up:    slipway demo ci --stop");
    }

    private Json json() {
        return Json.object()
                .with(
                        "steps",
                        Json.array(steps.stream()
                                .map(step -> Json.object()
                                        .with("what", step.what)
                                        .with("commit", step.commit)
                                        .with("live", step.live)
                                        .with("says", step.says)
                                        .with("waitedMs", step.waitedMs)
                                        .with("builtOn", step.builtOn))
                                .toList()))
                .with("controller", address);
    }
}
