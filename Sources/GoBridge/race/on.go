//go:build race

package race

import (
	"reflect"
	"runtime"
	"unsafe"
)

// IsEnabled says whether the program was built with the detector.
const IsEnabled bool = true

// Acquire puts the caller after all that came before each Release of this address.
func Acquire[T any](address *T) { runtime.RaceAcquire(unsafe.Pointer(address)) }

// Release is the other end of Acquire.
func Release[T any](address *T) { runtime.RaceReleaseMerge(unsafe.Pointer(address)) }

// ReleaseFromScheduler is Release for the scheduler, which is hidden. It acquires nothing, so it passes on no order.
func ReleaseFromScheduler[T any](address *T) {
	Show()
	Release(address)
	Hide()
}

// AcquireChannel is Acquire for the address of a channel.
func AcquireChannel(channel reflect.Value) { runtime.RaceAcquire(channel.UnsafePointer()) }

// ReleaseChannel is Release for the address of a channel.
func ReleaseChannel(channel reflect.Value) { runtime.RaceReleaseMerge(channel.UnsafePointer()) }

// Hide keeps the caller's synchronisation from the detector, until Show.
func Hide() { runtime.RaceDisable() }

// Show undoes Hide.
func Show() { runtime.RaceEnable() }

func count() int { return runtime.RaceErrors() }

// Touch counts as an access to a variable.
func Touch(variable *int, isWrite bool) {
	if isWrite {
		runtime.RaceWriteRange(unsafe.Pointer(variable), 1)
	} else {
		runtime.RaceReadRange(unsafe.Pointer(variable), 1)
	}
}

// Encode reads what gob would read of a message.
func Encode(message any) { readWithin(reflect.ValueOf(message), 0) }

// Decode writes to the target of a pointer, as gob may.
func Decode(reply any) {
	if v := reflect.ValueOf(reply); v.Kind() == reflect.Pointer && !v.IsNil() {
		runtime.RaceWriteRange(v.UnsafePointer(), int(v.Type().Elem().Size()))
	}
}

// deepest ends the search in a value that contains itself.
const deepest int = 8

// readWithin reads what a value points to.
func readWithin(v reflect.Value, depth int) {
	if depth > deepest {
		return
	}
	switch v.Kind() {
	case reflect.Pointer:
		if !v.IsNil() {
			read(v.Elem())
			readWithin(v.Elem(), depth+1)
		}
	case reflect.Interface:
		readWithin(v.Elem(), depth)
	case reflect.Struct:
		for index := 0; index < v.NumField(); index++ {
			if v.Field(index).CanInterface() {
				readWithin(v.Field(index), depth)
			}
		}
	case reflect.Map:
		if !v.IsNil() {
			runtime.RaceReadRange(v.UnsafePointer(), 1)
		}
	case reflect.Slice:
		if v.Len() > 0 && v.Type().Elem().Kind() == reflect.Uint8 {
			runtime.RaceReadRange(v.UnsafePointer(), v.Len())
			return
		}
		for index := 0; index < v.Len(); index++ {
			read(v.Index(index))
			readWithin(v.Index(index), depth+1)
		}
	}
}

// read leaves out unexported fields, as gob does.
func read(v reflect.Value) {
	if v.Kind() != reflect.Struct {
		runtime.RaceReadRange(unsafe.Pointer(v.UnsafeAddr()), int(v.Type().Size()))
		return
	}
	for index := 0; index < v.NumField(); index++ {
		if v.Field(index).CanInterface() {
			read(v.Field(index))
		}
	}
}
