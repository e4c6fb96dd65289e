package io.slipway.cli.connection;

import io.slipway.cli.command.CommandException;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;

/** The program that opens web pages for the user. */
public record WebBrowser(String program) {
    /** {@code $BROWSER}, else that of the desktop; empty without one. */
    public static Optional<WebBrowser> of(Map<String, String> environment) {
        return find(environment).map(WebBrowser::new);
    }

    private static Optional<String> find(Map<String, String> environment) {
        if (!environment.getOrDefault("BROWSER", "").isBlank()) {
            return Optional.ofNullable(environment.get("BROWSER"));
        }
        if (System.getProperty("os.name", "").startsWith("Mac")) {
            return Optional.of("open");
        }
        boolean desktop = environment.containsKey("DISPLAY") || environment.containsKey("WAYLAND_DISPLAY");
        return desktop ? Optional.of("xdg-open") : Optional.empty();
    }

    /** Does not wait for it. */
    public void open(String address) {
        try {
            Process unused = new ProcessBuilder(program, address)
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start();
        } catch (IOException e) {
            throw new CommandException("cannot start the browser '" + program + "': " + e.getMessage()
                    + ". Set $BROWSER, or open the address yourself.");
        }
    }
}
