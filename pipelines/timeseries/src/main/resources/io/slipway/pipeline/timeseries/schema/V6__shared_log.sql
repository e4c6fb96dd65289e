-- The entries of the shared log, in 16 partitions for each process. Their heads stay in chunk_manifests.
CREATE TABLE IF NOT EXISTS shared_log (
    writer bigint,
    stripe int,
    version bigint,
    entry blob,
    PRIMARY KEY ((writer, stripe), version)
) WITH gc_grace_seconds = 10800 AND compaction = {'class': 'LeveledCompactionStrategy'};
