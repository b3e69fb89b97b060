-- The result of a decision, if its caller reports it.
alter table decisions add column outcome_before integer;
alter table decisions add column outcome_asked integer;
alter table decisions add column outcome_after integer;
alter table decisions add column outcome_error text;
