package main

// In a template, $E is an expression, $N one from 0 to 3, $V a variable to change, and $B a list of statements. Those
// of a loop may use i#, and those of a function x#.

var simple []string = []string{
	"$V = $E", "$V += $N", "t.note($E)", "t.room($E) <- $E", "defer t.note($E)", "<-t.ready($E)",
	"{ value, ok := <-t.closed($E); t.print(value, ok) }", "time.Sleep(time.Duration($N) * time.Microsecond)",
}

var loops []string = []string{
	"loop#: for i# := 0; i# < n#; i#++ {\n$B}",
	"loop#: for i# := n#; t.note(i#) > 0; i# = t.note(i# - 1) {\n$B}",
	"loop#: for i# := 0; ; i#++ {\nif i# == n# { break }\n$B}",
	"loop#: for i# := 0; i# < n#; {\ni#++\n$B}",
	"i# := 0\nloop#: for i# < n# {\ni#++\n$B}",
	"i# := 0\nloop#: for {\nif i#++; i# > n# { break }\n$B}",
	"i# := 0\nloop#: for <-t.ready(i#) < n# {\ni#++\n$B}",
	"loop#: for i# := <-t.ready(0); func() bool { for range t.stream(1) {}; return i# < n# }(); " +
		"i# += <-t.ready(1) {\n$B}",
	"i# := 0\nagain#: if i# < n# {\ni#++\n$Bgoto again#\n}",
	"i# := 0\nagain#: for i# < n# {\ni#++\n{\n$B}\nif i# == 1 { goto again# }\nif i# == 2 { goto end# }\n}\nend#:",
	"loop#: for i# := range make([]int, n#) {\n$B}",
	"loop#: for _, i# := range []int{n#, $E} {\n$B}",
	"loop#: for i# := range t.stream(n#) {\n$B}",
	"var i# int\nloop#: for i# = range t.stream(n#) {\n$B}\nt.note(i#)",
	"loop#: for i#, value := range map[int]int{n#: $E} {\nt.note(value)\n$B}",
	"var i# int\nloop#: for $V, i# = range map[int]int{$E: n#} {\n$B}",
	// Either item ends the loop, and has the same value.
	"items := map[bool]int{false: n#, true: n#}\nloop#: for key, i# := range items {\ndelete(items, !key)\n$B}",
}

var branches []string = []string{
	"if $N < 2 {\n$B}",
	"if value, ok := <-t.ready($E); ok && value > $E {\n$B} else {\n$B}",
	"switch <-t.ready($N) {\ncase 0:\n$Bfallthrough\ncase t.note(1):\n$Bdefault:\n$B}",
}

var readyCases []string = []string{
	"case <-t.ready($E):",
	"case $V = <-t.ready($E):",
	"case t.cells[$N] = <-t.ready($E):",
	"case value, ok := <-t.closed($E):\nt.print(value, ok)",
	"case value := (<-t.stream(1)):\nt.note(value)",
	"case t.room($E) <- $E:",
	"case <-time.After(time.Duration($N)):",
}

var idleCases []string = []string{
	"case <-t.never($E):",
	"case t.cells[$N] = <-t.never($E):",
	"case t.never($E) <- $E:",
	"case make(chan int) <- $E:",
	"case <-time.After(time.Hour):",
}

// A goroutine runs its statements only while the one that has started it waits.
var functions []string = []string{
	"func(x# int) {\n$B}($E)",
	"{\nstart, done := make(signal), make(signal)\ngo func(x#, _ int) {\ndefer close(done)\n<-start\n$B}($E, $E)\n" +
		"$V = $E\nclose(start)\n<-done\n}",
	"{\nvar group sync.WaitGroup\ngroup.Add(1)\ngo apply($E, func(x# int) {\ndefer group.Done()\n$B})\ngroup.Wait()\n}",
	"{\nx#, isDone, changed := $E, false, sync.NewCond(new(sync.Mutex))\nchanged.L.Lock()\ngo func() {\n" +
		"changed.L.Lock()\ndefer changed.L.Unlock()\ndefer changed.Signal()\nisDone = t.note(x#) == x#\n$B}()\n" +
		"for !isDone { changed.Wait() }\nchanged.L.Unlock()\n}",
	"{\nx#, done := $E, make(chan int)\ntime.AfterFunc(time.Microsecond, func() {\ndefer func() { done <- x# }()\n" +
		"$B})\nt.note(<-done)\n}",
	"func(x# int) {\ndefer t.catch()\n$Bclose(t.closed(x#))\n}($E)",
	"func(x# int) {\ndefer t.catch()\n$Bt.closed(x#) <- $E\n}($E)",
	"func(x# int) {\ndefer t.catch()\n$Bclosing := make(chan int)\ngo close(closing)\nclosing <- x#\n}($E)",
}
