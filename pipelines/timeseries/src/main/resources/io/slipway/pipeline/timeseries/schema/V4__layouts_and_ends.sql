-- No semicolons in comments: see V1.

-- Times from which a series has no value: the stale markers of Prometheus. With the columns of points, but apart from
-- them, so that nothing that counts or exports points sees them.
CREATE TABLE IF NOT EXISTS series_ends (
    series text,
    bucket timestamp,
    at timestamp,
    detail text,
    value decimal,
    PRIMARY KEY ((series, bucket), at, detail)
);

-- What users have set for a metric. All rows are read together, so they share the partition 0.
CREATE TABLE IF NOT EXISTS metrics (
    part int,
    metric text,
    series_tags frozen<list<text>>,
    identity_tag text,
    unlisted boolean,
    PRIMARY KEY (part, metric)
);
