// Command generate prints a file for the package above, with random programs that do the same under any schedule.
//
// Its arguments are a seed and the number of programs.
package main

import (
	"fmt"
	"log"
	"math/rand"
	"os"
	"strconv"
	"strings"
)

// A scope has what a statement may refer to.
type scope struct {
	depth     int
	variables []string
	// jumps has the statements that leave an iteration or a function from here.
	jumps []string
}

// with returns the scope of a block that also has a variable, unless it is "", and more jumps.
func (s scope) with(variable string, jumps ...string) scope {
	return scope{
		depth: s.depth + 1, variables: append(strings.Fields(variable), s.variables...), jumps: append(jumps, s.jumps...),
	}
}

func (s scope) function(parameter string) scope {
	s.jumps = nil
	return s.with(parameter, "return")
}

type generator struct {
	*rand.Rand
	names int
}

func (g *generator) pick(choices ...string) string { return choices[g.Intn(len(choices))] }

// fill gives the names in a template a new number for each #, and replaces each placeholder with a random part.
func (g *generator) fill(template string, s scope, inner func(number string) scope) string {
	g.names++
	number := strconv.Itoa(g.names)
	parts := strings.Split(strings.ReplaceAll(template, "#", number), "$")
	for index := 1; index < len(parts); index++ {
		part := ""
		switch parts[index][0] {
		case 'E':
			part = g.expression(s, 2)
		case 'N':
			part = "(" + g.expression(s, 1) + " & 3)"
		case 'V':
			part = g.pick("a", "b", "c")
		case 'B':
			part = g.block(inner(number))
		}
		parts[index] = part + parts[index][1:]
	}
	return strings.Join(parts, "")
}

// No call changes a variable, because Go leaves the order of calls and of reading variables open.
func (g *generator) expression(s scope, depth int) string {
	if depth == 0 || g.Intn(4) == 0 {
		return g.pick(g.pick(s.variables...), s.variables[0], strconv.Itoa(g.Intn(9)))
	}
	text := g.pick("(@ + @)", "(@ - @)", "(@ * @ % 97)", "t.note(@)", "t.note(@)", "(<-t.ready(@))", "former(@, @)")
	for strings.Contains(text, "@") {
		text = strings.Replace(text, "@", g.expression(s, depth-1), 1)
	}
	return text
}

func (g *generator) block(s scope) (text string) {
	for count := 1 + g.Intn(3); count > 0; count-- {
		text += g.statement(s) + "\n"
	}
	return text
}

func (g *generator) statement(s scope) string {
	switch kind := g.Intn(10); {
	case s.depth > 3 || kind < 2:
		return g.fill(g.pick(append(simple, "if $N == 0 { "+g.pick(s.jumps...)+" }")...), s, nil)
	case kind < 6:
		return g.loop(s)
	case kind < 8:
		return g.fill(g.pick(branches...), s, func(string) scope { return s.with("") })
	case kind < 9:
		return g.selection(s)
	}
	return g.fill(g.pick(functions...), s, func(number string) scope { return s.function("x" + number) })
}

func (g *generator) loop(s scope) string {
	template := g.pick(loops...)
	// A closure shows whether the iterations share their variable.
	template = strings.Replace(template, "$B", "t.keep(func() int { return i# })\n$B", 1)
	label := fmt.Sprintf("loop%d", g.names+1)
	text := g.fill("{\nn# := $N\n"+template+"\n}", s, func(number string) scope {
		if !strings.Contains(template, "loop#:") {
			return s.with("i" + number)
		}
		return s.with("i"+number, "break", "continue", "break "+label, "continue "+label)
	})
	if !strings.Contains(text, " "+label+" }") {
		return strings.Replace(text, label+":", "", 1)
	}
	return text
}

// selection returns a select in which at most one case is ready.
func (g *generator) selection(s scope) string {
	cases := []string{g.pick(readyCases...)}
	if g.Intn(3) == 0 {
		cases = []string{"default:"}
	}
	for count := g.Intn(3); count > 0; count-- {
		cases = append(cases, g.pick(idleCases...))
	}
	g.Shuffle(len(cases), func(i, j int) { cases[i], cases[j] = cases[j], cases[i] })
	return g.fill("select {\n"+strings.Join(cases, "\n$B")+"\n$B}", s, func(string) scope { return s.with("", "break") })
}

func main() {
	if len(os.Args) != 3 {
		log.Fatal("usage: generate SEED COUNT")
	}
	seed, seedError := strconv.ParseInt(os.Args[1], 10, 64)
	count, countError := strconv.Atoi(os.Args[2])
	if seedError != nil || countError != nil {
		log.Fatal("the seed and the count must be integers")
	}
	g := &generator{Rand: rand.New(rand.NewSource(seed))}
	fmt.Println("package raft\nimport (\"sync\"; \"time\")\nvar _, _ = sync.NewCond, time.Now")
	for index := 0; index < count; index++ {
		body := g.block(scope{variables: []string{"a", "b", "c"}}.function(""))
		fmt.Printf("func program%d(t *trace) {\na, b, c := 1, 2, 3\n"+
			"defer func() { t.note(a); t.note(b); t.note(c) }()\n%s}\n", index, body)
		fmt.Printf("func init() { programs = append(programs, program%d) }\n", index)
	}
}
