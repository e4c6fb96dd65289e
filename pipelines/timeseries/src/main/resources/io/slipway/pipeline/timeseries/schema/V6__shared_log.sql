-- The entries of the shared log, in a partition for each process. Their heads stay in chunk_manifests.
CREATE TABLE IF NOT EXISTS shared_log (
    writer bigint,
    version bigint,
    entry blob,
    PRIMARY KEY (writer, version)
) WITH gc_grace_seconds = 10800 AND compaction = {'class': 'LeveledCompactionStrategy'};
