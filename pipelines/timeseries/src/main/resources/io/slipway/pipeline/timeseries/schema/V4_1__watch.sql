-- No semicolons in comments: see V1.

-- What the schema program has found, for the page. It disappears unless it is written again.
CREATE TABLE IF NOT EXISTS sink_warnings (
    topic text,
    consumer_group text,
    warnings frozen<list<text>>,
    PRIMARY KEY (topic, consumer_group)
) WITH default_time_to_live = 60;

-- For each partition of a topic of dead letters, the offset before which all were replayed or dismissed.
CREATE TABLE IF NOT EXISTS closed_letters (
    topic_id text,
    part int,
    next_offset bigint,
    PRIMARY KEY (topic_id, part)
);
