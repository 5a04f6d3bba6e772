module language

go 1.18
