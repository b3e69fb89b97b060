-- The promised service level, the share that was served over its days, both in percent, and the share
-- of the error budget that was left. NULL if prices decide.
alter table decisions add column service_level double precision;

alter table decisions add column service_level_days integer;

alter table decisions add column served_percent double precision;

alter table decisions add column error_budget_left double precision;

alter table decisions add column service_level_learning boolean;
