package io.slipway.access.policy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.json.JsonCodec;
import io.slipway.json.JsonForms;
import io.slipway.json.StoredCodec;
import io.slipway.marathonapi.PathId;
import io.slipway.replication.Core;
import java.util.List;

/** The policies in the log. Changed on its event loop only; any thread can read the {@link #state}. */
final class PolicyCore implements Core<PolicyRecord> {
    private static final StoredCodec CODEC = new StoredCodec(
                    new JsonCodec(
                            JsonForms.text(PathId.class, PathId::absolute),
                            JsonForms.text(Permit.class, PolicyCore::permit)),
                    "the policies",
                    "version")
            .with("switched", PolicyRecord.Switched.class)
            .with("policy-set", PolicyRecord.PolicySet.class)
            .with("", Snapshot.class);

    private record Snapshot(List<ObjectNode> records) {}

    private volatile PolicyState state = PolicyState.EMPTY;

    /** Without the checks of {@link Permit#parse}: what was stored must always open. */
    private static Permit permit(String text) {
        String[] parts = text.split("=", 2);
        return new Permit(Power.of(parts[0]), parts.length == 1 ? "" : parts[1]);
    }

    PolicyState state() {
        return state;
    }

    @Override
    public void apply(PolicyRecord record) {
        PolicyState before = state;
        state = before.apply(record);
    }

    @Override
    public byte[] encode(PolicyRecord record) {
        return CODEC.encode(record);
    }

    @Override
    public PolicyRecord decode(byte[] bytes) {
        return CODEC.decode(bytes, PolicyRecord.class);
    }

    @Override
    public byte[] snapshot() {
        return CODEC.encode(new Snapshot(
                PolicyState.EMPTY.recordsTo(state).stream().map(CODEC::tree).toList()));
    }

    @Override
    public void restore(byte[] snapshot) {
        PolicyState restored = PolicyState.EMPTY;
        if (snapshot.length > 0) {
            for (ObjectNode record : CODEC.decode(snapshot, Snapshot.class).records()) {
                restored = restored.apply(CODEC.decode(record, PolicyRecord.class));
            }
        }
        state = restored;
    }
}
