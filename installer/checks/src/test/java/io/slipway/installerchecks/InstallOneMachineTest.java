package io.slipway.installerchecks;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.testing.LongTest;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.Part;
import io.slipway.testing.SystemTest;
import org.junit.jupiter.api.Test;

/** {@code slipway install --local}: a cluster on one machine, without SSH. */
@Needs({Need.NAMESPACES, Need.NETWORK_TOOLS, Need.DOCKER, Need.DEBOOTSTRAP, Need.SSH})
@LongTest(guards = "installer")
@SystemTest(part = Part.INSTALLER, shares = "release-and-hosts")
class InstallOneMachineTest {
    @Test
    void installsAndUninstallsOneMachine() {
        HostSite site = HostSite.shared();
        TestHost host = site.boot("alone").get(0);
        host.copy(Release.unpacked(), "/root/release");
        String install = "cd /root && HOME=/root release/bin/slipway install";
        host.root(install + " --local");
        String authority = " --cacert /root/.slipway/.slipway-install/local/ca/ca.pem ";
        assertThat(host.root("curl -s" + authority + "-o /dev/null -w '%{http_code}' https://127.0.0.1:7070/v2/apps"))
                .isEqualTo("401");
        assertThat(host.root("ss -ltnH | awk '{print $4}' | grep -v ':22$'").lines())
                .as("it only listens on the loopback address")
                .allMatch(line -> line.contains("127.0.0.1"));
        host.root(install + " uninstall --local --yes");
        assertThat(host.root("ls -d /opt/slipway /etc/slipway /var/lib/slipway 2>/dev/null || true"))
                .isEmpty();
    }
}
