-- The decision and its one deciding cause. Older rows have none.
alter table decisions add column short_reason text;
