-- All that was learned of an application, in a row of the kind "document": lines of a name and its numbers.
-- It is written only over the version that was read, or by the author of the stored one.
-- The rows of the kinds "headroom" and "learned_replica" are converted by the two files 9-*.txt.
alter table last_known add column document text;
alter table last_known add column document_version bigint;
alter table last_known add column document_author bigint;
