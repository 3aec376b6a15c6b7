# docs: values/schema.sql
