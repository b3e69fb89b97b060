-- What was learned of the headroom that an application needs, with its error budget: a line of numbers.
alter table last_known add column headroom text;
