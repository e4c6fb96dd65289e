package io.slipway.installer.steps;

import io.slipway.installer.host.Host;
import io.slipway.installer.host.HostException;
import io.slipway.installer.host.Result;
import io.slipway.installer.plan.Item;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The steps of a patch on one host. Each returns at once, and can be repeated without doing anything twice. */
public final class PatchSteps {
    private final Host host;
    private final Duration timeout;

    /** @param timeout for one step; the patch's command has its own */
    public PatchSteps(Host host, Duration timeout) {
        this.host = host;
        this.timeout = timeout;
    }

    /**
     * Starts a command, unless this attempt has started it. One of an earlier attempt ends first.
     *
     * @return empty while it runs; then why it failed, or an empty text
     */
    public Optional<String> run(String attempt, String command) {
        String state = call("patch_run " + attempt + " <<'END'\n" + Item.base64(command) + "END");
        return switch (state) {
            case "running" -> Optional.empty();
            case "0" -> Optional.of("");
            case "lost" -> Optional.of("the command was killed, or the host restarted while it ran");
            default -> Optional.of("the command ended with exit code " + state);
        };
    }

    /** The last megabyte of the command's output. */
    public String output() {
        return call("patch_output");
    }

    /** Asks for a reboot, unless there was one for this attempt. Returns whether there was. */
    public boolean reboot() {
        return call("patch_reboot").equals("rebooted");
    }

    /** Which of these units does not run; empty if all do. */
    public Optional<String> missing(List<String> units) {
        return call("patch_missing " + String.join(" ", units)).lines().findFirst();
    }

    /** Deletes the command and its output. */
    public void forget() {
        String unused = call("patch_forget");
    }

    private String call(String function) {
        Result result = host.run(new Scripts("", timeout).plain(Scripts.text("patch.sh") + function), timeout);
        if (!result.ok()) {
            throw new HostException(HostException.Kind.FAILED, result.text(), "fix this on the host");
        }
        return result.out().strip();
    }
}
