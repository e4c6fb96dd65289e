-- Points in compressed chunks: see docs/develop/timeseries-storage.md. No semicolons in comments: see V1.
-- Nothing that is deleted from these tables is read if it comes back, so tombstones only have to outlive hints.

-- Writes and deletions as they arrived. An entry has the points of many series.
CREATE TABLE IF NOT EXISTS chunk_log (
    metric text,
    ends boolean,
    bucket timestamp,
    version bigint,
    writer bigint,
    entry blob,
    PRIMARY KEY ((metric, ends), bucket, version, writer)
) WITH gc_grace_seconds = 10800 AND compaction = {'class': 'LeveledCompactionStrategy'};

-- The segments of each bucket. The row whose segment is all zeros has the first and last version of its log.
CREATE TABLE IF NOT EXISTS chunk_manifests (
    metric text,
    ends boolean,
    bucket timestamp,
    segment uuid,
    last_change bigint STATIC,
    from_version bigint,
    to_version bigint,
    state int,
    since bigint,
    blocks int,
    weight bigint,
    first_ms bigint,
    last_ms bigint,
    PRIMARY KEY ((metric, ends), bucket, segment)
) WITH gc_grace_seconds = 10800 AND compaction = {'class': 'LeveledCompactionStrategy'};

-- Part 0 of a block is its index, part 1 has its summaries, and the others its points.
CREATE TABLE IF NOT EXISTS chunk_blocks (
    segment uuid,
    block int,
    part int,
    data blob,
    PRIMARY KEY ((segment, block), part)
) WITH gc_grace_seconds = 10800 AND compaction = {'class': 'LeveledCompactionStrategy'};

-- One row. Without it, the points are in the table points. Last, because programs look for this table.
CREATE TABLE IF NOT EXISTS storage (
    part int PRIMARY KEY,
    format int,
    sealed bigint
);
