// Package.swift writes the solution's name into this empty module, and makes every solution import it. Changing the
// solution therefore compiles again all code that has seen one. Otherwise the compiler would keep graders that name
// another solution's Raft, and the object files of another solution whose build was killed.
