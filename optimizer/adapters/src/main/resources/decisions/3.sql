-- Which run of which optimizer wrote it: the others take it over.
alter table last_known add column written_by text;
