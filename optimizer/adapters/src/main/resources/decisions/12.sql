-- What went on at the time of a decision, and what a replica served. Older rows have none.
alter table decisions add column failed_share double precision;
alter table decisions add column marks text;
alter table decisions add column replica_rps double precision;
