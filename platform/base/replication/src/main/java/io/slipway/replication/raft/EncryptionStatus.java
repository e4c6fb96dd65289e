package io.slipway.replication.raft;

import java.util.List;
import java.util.Optional;

/**
 * Whether the log is encrypted, as the leader finds it.
 *
 * @param key the id of the key for new entries; empty if they are not encrypted
 * @param complete whether every member answers, has that key, and stores nothing in plain text or with an earlier key
 * @param problems what is missing for that in an encrypted log, with the remedy
 */
public record EncryptionStatus(Optional<String> key, boolean complete, List<String> problems) {}
