package io.slipway.installer.network;

import io.slipway.installer.inventory.InventoryReader;
import io.slipway.installer.inventory.NetworkSettings;
import io.slipway.installer.state.StateFolder;

/**
 * What the installer remembers about the network. The masters have its settings, and admins change them there. So a
 * key of {@code cluster.yaml} only counts when its value has changed, and a default only once.
 */
record NetworkMemory(StateFolder state) {
    private static final String APPLIED = "network-applied";
    private static final String DEFAULTS = "network-defaults";
    private static final String NAMES = "network-names";

    /** The keys of {@code cluster.yaml} when they were last applied. */
    NetworkSettings applied() {
        return read(APPLIED);
    }

    /** The defaults that an interrupted first installation has not applied yet. */
    NetworkSettings defaults() {
        return read(DEFAULTS);
    }

    /** Whether containers use the cluster's name servers without {@code dns: true}. */
    boolean hasNames() {
        return state.read(NAMES).isPresent();
    }

    void save(NetworkSettings applied, NetworkSettings defaults) {
        write(APPLIED, applied);
        write(DEFAULTS, defaults);
    }

    void saveNames() {
        state.write(NAMES, "containers");
    }

    private NetworkSettings read(String name) {
        return state.read(name)
                .filter(text -> !text.isEmpty())
                .map(InventoryReader::readNetwork)
                .orElse(NetworkSettings.NONE);
    }

    private void write(String name, NetworkSettings settings) {
        if (!settings.equals(read(name))) {
            state.write(name, String.join("\n", settings.lines()));
        }
    }
}
