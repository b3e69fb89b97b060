-- The identity of an application whose policy names a namespace, a job or its load. The column app
-- then holds its key. NULL for an application that has only a name.
alter table decisions add column app_name text;
alter table decisions add column namespace text;
alter table decisions add column job text;
alter table decisions add column named_load text;
alter table decisions add column load_matchers text;

-- The requests that were bad for lack of replicas. NULL where served_percent is estimated.
alter table decisions add column lost_percent double precision;

create index decisions_by_name on decisions (app_name, at_millis);
