package io.slipway.access.audit;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.json.JsonCodec;
import io.slipway.json.StoredCodec;
import io.slipway.replication.Core;
import io.slipway.replication.Decision;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The lines of all masters. Changed on its event loop only; any thread can call {@link #state}. */
final class AuditCore implements Core<AuditRecord> {
    /** 64 MiB of text. */
    private static final int BLOCKS_MAX = 256;

    /** 1 MiB of text. */
    private static final int ANONYMOUS_BLOCKS_MAX = 4;

    private static final StoredCodec CODEC = new StoredCodec(JsonCodec.PLAIN, "the audit log", "version")
            .with("opened", AuditRecord.Opened.class)
            .with("copied", AuditRecord.Copied.class)
            .with("", State.class);
    private static final State EMPTY = new State("", 0, Map.of(), AuditBlocks.EMPTY, AuditBlocks.EMPTY);

    private volatile State state = EMPTY;

    /**
     * @param proof empty until the audit log is opened
     * @param marks how far each file is copied
     * @param anonymous failed logins, which only displace each other
     */
    record State(
            String proof, long lastId, Map<String, AuditRecord.Mark> marks, AuditBlocks known, AuditBlocks anonymous) {
        AuditRecord.Mark mark(String master, String file) {
            return marks.getOrDefault(master + "/" + file, AuditRecord.Mark.START);
        }

        List<AuditLine> find(AuditQuery query) {
            return Stream.concat(known.find(query).stream(), anonymous.find(query).stream())
                    .toList();
        }

        private State with(AuditRecord.Copied copied) {
            List<String> ofKnown = new ArrayList<>();
            List<String> ofAnonymous = new ArrayList<>();
            long id = lastId;
            for (JsonNode line : copied.lines()) {
                ObjectNode numbered =
                        line.<ObjectNode>deepCopy().put("id", ++id).put("master", copied.master());
                (AuditLine.of(line).isAnonymous() ? ofAnonymous : ofKnown).add(numbered.toString());
            }
            Map<String, AuditRecord.Mark> moved = new TreeMap<>(marks);
            moved.put(
                    copied.master() + "/" + copied.file(),
                    AuditRecord.Mark.of(copied.lines().get(copied.lines().size() - 1)));
            return new State(
                    proof,
                    id,
                    moved,
                    known.with(ofKnown, BLOCKS_MAX),
                    anonymous.with(ofAnonymous, ANONYMOUS_BLOCKS_MAX));
        }
    }

    State state() {
        return state;
    }

    /** Takes lines only if they continue their file, so that none is there twice. Replies whether it has. */
    Decision<AuditRecord, Void, Boolean> copy(AuditRecord.Copied copied) {
        boolean fits = state.mark(copied.master(), copied.file()).equals(copied.after())
                && !copied.lines().isEmpty()
                && copied.lines().stream().allMatch(JsonNode::isObject);
        return new Decision<>(fits ? List.of(copied) : List.of(), List.of(), fits);
    }

    @Override
    public void apply(AuditRecord record) {
        State old = state;
        if (record instanceof AuditRecord.Copied copied) {
            state = old.with(copied);
        } else if (record instanceof AuditRecord.Opened opened) {
            state = new State(opened.proof(), old.lastId, old.marks, old.known, old.anonymous);
        } else {
            throw new IllegalStateException("unknown record " + record);
        }
    }

    @Override
    public byte[] encode(AuditRecord record) {
        return CODEC.encode(record);
    }

    @Override
    public AuditRecord decode(byte[] bytes) {
        return CODEC.decode(bytes, AuditRecord.class);
    }

    @Override
    public byte[] snapshot() {
        return frozen().get();
    }

    @Override
    public Supplier<byte[]> frozen() {
        State frozen = state;
        return () -> CODEC.encode(frozen);
    }

    @Override
    public void restore(byte[] snapshot) {
        state = snapshot.length == 0 ? EMPTY : CODEC.decode(snapshot, State.class);
    }
}
