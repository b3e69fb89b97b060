-- What was learned of the headroom that an application needs, with its error budget: a line of numbers.
alter table last_known add column headroom text;
-- The rate of one replica above which its answers were slower than response_seconds.
alter table last_known add column latency_limit double precision;
