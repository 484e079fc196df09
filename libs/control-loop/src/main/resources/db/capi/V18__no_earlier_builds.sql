-- Builds from this one on have no code for the feature levels below 5, nor for running beside earlier builds.

-- A new store has no level yet, and gets the newest level of its first build.
update compatibility set feature_level = 5 where feature_level < 5;

update compatibility set oldest_build = 18;
