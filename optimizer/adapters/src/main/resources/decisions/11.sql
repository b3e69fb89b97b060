-- The inputs of recent decisions. A segment begins with a whole frame, and each later one has only
-- the changes. The body is a line of a recording, compressed with gzip.
create table recorded_frames (
  segment text not null,
  ordinal integer not null,
  at_millis bigint not null,
  task_group text not null,
  app text not null,
  bytes integer not null,
  body bytea not null,
  primary key (segment, ordinal)
);

create index recorded_frames_by_time on recorded_frames (at_millis, bytes);

create index recorded_segments on recorded_frames (task_group, app, at_millis) where ordinal = 0;
