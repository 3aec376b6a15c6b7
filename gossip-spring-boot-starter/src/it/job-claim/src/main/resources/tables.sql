DROP TABLE IF EXISTS job_runs, effects;
CREATE TABLE effects (job TEXT, time BIGINT, step TEXT);
-- docs: job_runs
INSERT INTO job_runs VALUES ('careless', 0), ('stubborn', 0);
