package io.slipway.agent.container.docker;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.mesosapi.ContainerInfo.Network;
import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DesktopNetworkTest {
    @ParameterizedTest
    @CsvSource({
        "HOST,Mac OS X,/var/run/docker.sock,true",
        "HOST,Linux,/home/a/.docker/desktop/docker.sock,true",
        "HOST,Linux,/home/a/.colima/default/docker.sock,true",
        "HOST,Linux,/home/a/.rd/docker.sock,true",
        "BRIDGE,Mac OS X,/var/run/docker.sock,false",
        "HOST,Linux,/var/run/docker.sock,false"
    })
    void warnsOfTheHostNetworkOfAVirtualMachine(Network.Mode mode, String os, Path socket, boolean warns) {
        assertThat(DesktopNetwork.warning(mode, os, socket).isPresent()).isEqualTo(warns);
    }
}
