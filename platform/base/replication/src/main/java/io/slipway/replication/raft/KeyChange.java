package io.slipway.replication.raft;

import io.slipway.runtime.config.Problems;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Switches the log to the leader's newest key, and makes all members drop what they stored before. Blocks; can be
 * repeated after an interruption.
 *
 * <p>Ratis only deletes whole segments that are closed, and keeps the last entries before a snapshot. So the leader
 * writes padded entries until every member has closed the segment with the last old entry, then as many as are kept,
 * and then one that asks each member for a snapshot. A member that is down does the same when it gets these entries,
 * or receives a snapshot in their place.
 *
 * @param members all, also this one
 * @param identity this member's
 */
record KeyChange(
        RaftLogConfig config, CommitPipeline pipeline, List<RaftLogConfig.Member> members, MemberIdentity identity) {

    private static final int PADDED_BYTES = 1024 * 1024;
    private static final long CALL_TIMEOUT_MS = 5_000;

    void run() {
        List<String> own = identity.keys().available();
        Problems problems = new Problems();
        problems.check(
                !own.isEmpty(),
                config.cipher().source() + " has no key on the leader: run 'slipway install encrypt', or create one"
                        + " with 'slipway master encrypt --add-key FILE' and copy it there on every master");
        problems.throwIfAny();
        String key = own.get(own.size() - 1);
        if (!key.equals(pipeline.key())) {
            check(key, false).forEach(problems::add);
            problems.throwIfAny();
        } else if (status().complete()) {
            return;
        }
        for (int written = 0; written <= RaftSettings.SEGMENT_BYTES; written += PADDED_BYTES) {
            pipeline.fill(key, PADDED_BYTES).join();
        }
        for (int i = 0; config.isNetworked() && i <= RaftSettings.KEPT_ENTRIES; i++) {
            pipeline.fill(key, 0).join();
        }
        pipeline.requestSnapshots().join();
    }

    EncryptionStatus status() {
        String key = pipeline.key();
        if (key.equals(StoredKeys.PLAIN)) {
            return new EncryptionStatus(Optional.empty(), false, List.of());
        }
        List<String> problems = check(key, true);
        return new EncryptionStatus(Optional.of(key), problems.isEmpty(), problems);
    }

    private List<String> check(String key, boolean inUse) {
        List<String> problems = new ArrayList<>();
        for (RaftLogConfig.Member member : members) {
            String who = "master '" + member.id() + "' at " + member.address();
            try {
                StoredKeys.Report report = ask(member);
                if (!report.available().contains(key)) {
                    problems.add(who + " lacks the key " + key + ": give it the same log-key-file as the others");
                } else if (inUse && !report.onlyKey().equals(key)) {
                    problems.add(
                            who + " still has files from before the key " + key + ": run 'slipway master encrypt'");
                }
            } catch (IOException e) {
                problems.add(who + " does not answer (" + e.getMessage() + "): start it, or remove it");
            }
        }
        return problems;
    }

    private StoredKeys.Report ask(RaftLogConfig.Member member) throws IOException {
        if (member.id().equals(config.self())) {
            return identity.keys();
        }
        try (IdentityService.Client line = new IdentityService.Client(member, config.tls())) {
            return line.who(identity, CALL_TIMEOUT_MS).keys();
        }
    }
}
