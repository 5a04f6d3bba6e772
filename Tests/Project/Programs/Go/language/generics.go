package raft

import "time"

type table[K comparable, V any] interface {
	any
	~map[K]V
}

func keysOf[M table[K, V], K comparable, V any](items M) (keys []K) {
	for key := range items {
		keys = append(keys, key)
	}
	return keys
}

func drain[C ~chan T, T any](channel C) (items []T) {
	for item := range channel {
		items = append(items, item)
	}
	return items
}

func fill[C ~chan T, T any](channel C, items ...T) {
	defer close(channel)
	for _, item := range items {
		select {
		case channel <- item:
		case <-time.After(time.Hour):
		}
	}
}

func relay[In ~<-chan T, Out ~chan T, T any](in In, out Out) { out <- <-in }

type numbers chan int

func checkGenerics() {
	expect("[a]", keysOf[counts, string, int](counts{"a": 1}))
	first, second, third := make(numbers), make(numbers), make(numbers)
	go fill[numbers](first, 1, 2, 3)
	go fill[numbers, int](second, 4)
	go relay[<-chan int, numbers](second, third)
	expect("[1 2 3] 4", drain(first), <-third)

	var key interface{}
	found := map[string]int{}
	for key, found["value"] = range (counts{"b": 2}) {
	}
	expect("b map[value:2]", key, found)
}
