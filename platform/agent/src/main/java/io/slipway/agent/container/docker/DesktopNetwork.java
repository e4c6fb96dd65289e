package io.slipway.agent.container.docker;

import io.slipway.mesosapi.ContainerInfo.Network;
import java.nio.file.Path;
import java.util.Optional;

/** Explains why the ports of a container cannot be reached where the engine runs in a virtual machine. */
final class DesktopNetwork {
    private DesktopNetwork() {}

    /**
     * The warning for a container; empty if it needs none.
     *
     * @param mode of the container's network
     * @param os the name of the agent's operating system
     * @param socket of the engine
     */
    static Optional<String> warning(Network.Mode mode, String os, Path socket) {
        return EngineMachine.isVirtual(os, socket) && mode == Network.Mode.HOST
                ? Optional.of(
                        "it uses the host's network, but the engine runs in a virtual machine. If its ports do not"
                                + " respond, enable host networking in the settings of Docker Desktop, or use the"
                                + " network mode container/bridge with portMappings")
                : Optional.empty();
    }
}
