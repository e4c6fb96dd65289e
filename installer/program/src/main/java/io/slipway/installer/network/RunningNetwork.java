package io.slipway.installer.network;

import io.slipway.installer.inventory.NetworkSettings;
import java.util.List;

/** The network of the running cluster. Calls block, and throw as those of a client do. */
public interface RunningNetwork {
    /** @param current whether it has applied the latest settings */
    record Agent(String host, boolean current, List<String> problems) {}

    /** All its settings; none if no master responds, or their release has no network. */
    NetworkSettings settings();

    /** Changes the given settings. The masters try them, and refuse with the status 409 what does not work. */
    void change(NetworkSettings change);

    /** Lets each agent send full-size packets through the tunnel. */
    List<Agent> probe();

    /** Whether any task runs in the cluster. */
    boolean hasTasks();
}
