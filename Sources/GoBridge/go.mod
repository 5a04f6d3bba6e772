module quorum

go 1.18
