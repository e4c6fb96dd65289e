package io.slipway.topology.network.leader;

import io.slipway.json.StoredCodec;
import io.slipway.replication.Core;
import io.slipway.topology.network.plan.NetworkPlan;

/** The network in the log. Changed on its event loop only; any thread can read the {@link #state}. */
final class NetworkCore implements Core<NetworkState.Changed> {
    private static final StoredCodec CODEC =
            new StoredCodec(NetworkPlan.JSON, "the network", "version").with("changed", NetworkState.Changed.class);

    private volatile NetworkState state = NetworkState.EMPTY;

    NetworkState state() {
        return state;
    }

    @Override
    public void apply(NetworkState.Changed record) {
        NetworkState before = state;
        state = before.apply(record);
    }

    @Override
    public byte[] encode(NetworkState.Changed record) {
        return CODEC.encode(record);
    }

    @Override
    public NetworkState.Changed decode(byte[] bytes) {
        return CODEC.decode(bytes, NetworkState.Changed.class);
    }

    @Override
    public byte[] snapshot() {
        return encode(NetworkState.EMPTY.changeTo(state));
    }

    @Override
    public void restore(byte[] snapshot) {
        state = snapshot.length == 0 ? NetworkState.EMPTY : NetworkState.EMPTY.apply(decode(snapshot));
    }
}
