func broken() -> Int { "one" }
