package io.slipway.agent.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.resources.Attributes;
import org.junit.jupiter.api.Test;

class NetworkFoldersTest {
    @Test
    void namesOnlyNetworkFileSystems() {
        String local = "/dev/vda / ext4 rw 0 0\nnfsd /proc/fs/nfsd nfsd rw 0 0\n";
        assertThat(NetworkFolders.describe(Attributes.NONE, local)).isEqualTo(Attributes.NONE);
        assertThat(NetworkFolders.describe(Attributes.NONE, local + "nas:/x /mnt/nas nfs4 rw 0 0\n"))
                .isEqualTo(Attributes.parse("network-folders:{/mnt/nas}"));
    }
}
