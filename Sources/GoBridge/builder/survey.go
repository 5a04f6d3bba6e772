package builder

import (
	"fmt"
	"go/ast"
	"os"
	"path/filepath"
	"strings"
)

// A course is one edition of MIT's labs, as far as a repository has begun it.
type course struct {
	years string
	labs  []lab
}

type lab struct {
	// title has MIT's own number.
	title string
	// name is the lab's name in Quorum, and is empty if it stays with MIT's tester.
	name string
	// services has those that it builds, and begun the parts of Quorum that test the ones that have been begun.
	services string
	begun    []string
}

// Survey describes a repository for `labs test` without a lab. Its first line has the edition's years, and a sentence
// that names its labs. Each further line has a lab's title, its name in Quorum, and the parts to test. Tabs separate
// the fields.
func Survey(folder string) (string, error) {
	root, raft, _, err := findRoot(folder, false)
	if err != nil {
		return "", err
	}
	c := survey(root, raft)
	text := c.years + "\t" + c.names() + "\n"
	for _, l := range c.labs {
		text += l.title + "\t" + l.name + "\t" + strings.Join(l.begun, ",") + "\n"
	}
	return text, nil
}

func editionOf(root string) course {
	exists := func(name string) bool {
		_, err := os.Stat(filepath.Join(root, name))
		return err == nil
	}
	c := course{"2021 to 2023", []lab{
		{title: "Lab 1, MapReduce"},
		{title: "Lab 2, Raft", name: "Lab2", services: "raft"},
		{title: "Lab 3, kvraft", name: "Lab3", services: "kvraft"},
		{title: "Lab 4, shardkv", name: "Lab4", services: "shardctrler shardkv"},
	}}
	switch {
	case exists("tester1"):
		c = course{"2025", []lab{
			c.labs[0],
			{title: "Lab 2, kvsrv1", name: "MIT2", services: "kvsrv1 lock"},
			{title: "Lab 3, Raft", name: "MIT3", services: "raft"},
			{title: "Lab 4, kvraft1", name: "MIT4", services: "rsm kvraft1"},
			{title: "Lab 5, shardkv1", name: "MIT5", services: "shardkv1"},
		}}
		if exists("tester1/daemonsrv.go") {
			c.years = "2026"
		}
	case exists("kvsrv"):
		c = course{"2024", []lab{c.labs[0], {title: "Lab 2, kvsrv"}, c.labs[1], c.labs[2], c.labs[3]}}
		c.labs[2].title, c.labs[3].title, c.labs[4].title = "Lab 3, Raft", "Lab 4, kvraft", "Lab 5, shardkv"
	case exists("shardmaster") || findModule(root).text == "":
		c.years = "2020"
	}
	return c
}

// survey takes the folder of the Raft, or "" if there is none.
func survey(root, raft string) course {
	c := editionOf(root)
	isBegun := map[string]bool{"raft": raft != "" && !isSkeleton(raft, "Raft.RequestVote")}
	// A part that tests two services is due once the later one has been begun.
	isDue := map[string]bool{}
	for _, v := range services {
		if v.name != "raft" && v.absence(root) == "" {
			folder := v.entries[len(v.entries)-1].folder(root)
			isBegun[v.name] = (!isSkeleton(folder, v.witness) || startsGoroutines(folder)) &&
				(raft != "" || !needsRaft([]string{v.name}))
		}
		for _, part := range strings.Fields(v.parts) {
			isDue[part] = isBegun[v.name]
		}
	}
	for index := range c.labs {
		l := &c.labs[index]
		for _, v := range services {
			for _, part := range strings.Fields(v.parts) {
				if contains(strings.Fields(l.services), v.name) && isDue[part] && strings.HasPrefix(part, l.name) &&
					!contains(l.begun, part) {
					l.begun = append(l.begun, part)
				}
			}
		}
		// Lab3B tests Raft's snapshots too.
		if l.name == "Lab2" && isBegun["raft"] && !isBegun["kvraft"] && c.years != "2020" && !isSkeleton(raft, "Raft.Snapshot") {
			l.begun = append(l.begun, "MIT3D")
		}
	}
	return c
}

// names tells a user what to call each lab.
func (c course) names() string {
	var clauses []string
	for _, l := range c.labs {
		if l.name != "" {
			clauses = append(clauses, fmt.Sprintf("%s (its %s)", l.name, l.title))
		}
	}
	return "This looks like MIT's edition of " + c.years + ". Write " + strings.Join(clauses, ", ") + ", or name no lab."
}

// isSkeleton says whether a package has one of these methods, such as Clerk.Get, and that does next to nothing.
func isSkeleton(folder, methods string) bool {
	for _, f := range functionsIn(folder) {
		if contains(strings.Fields(methods), receiverOf(f)+"."+f.Name.Name) && f.Body != nil {
			return len(f.Body.List) <= 1 && !has(f.Body, is[*ast.CallExpr])
		}
	}
	return false
}

// startsGoroutines notices a server that has been written around the skeleton's empty handlers.
func startsGoroutines(folder string) bool {
	for _, f := range functionsIn(folder) {
		if isEntry(f.Name.Name) && has(f, is[*ast.GoStmt]) {
			return true
		}
	}
	return false
}

func is[Node ast.Node](node ast.Node) bool {
	_, isOne := node.(Node)
	return isOne
}
