package io.slipway.cli.status;

import io.slipway.cli.terminal.Terminal;
import io.slipway.client.json.Json;
import io.slipway.runtime.version.Build;

/** Shows the version of this program. */
final class Version {
    private Version() {}

    static void print(Terminal terminal, boolean json) {
        Build build = Build.own();
        String java = System.getProperty("java.version", "");
        if (json) {
            terminal.json(Json.object()
                    .with("version", build.version())
                    .with("commit", build.commit())
                    .with("java", java));
        } else {
            terminal.line("slipway " + build.version() + " (Java " + java + ")"
                    + (build.commit().isEmpty() ? "" : " commit " + build.commit()));
        }
    }
}
