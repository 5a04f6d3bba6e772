//go:build !race

package race

import "reflect"

const IsEnabled bool = false

func Acquire[T any](*T)              {}
func Release[T any](*T)              {}
func ReleaseFromScheduler[T any](*T) {}
func AcquireChannel(reflect.Value)   {}
func ReleaseChannel(reflect.Value)   {}
func Hide()                          {}
func Show()                          {}
func Touch(*int, bool)               {}
func Encode(any)                     {}
func Decode(any)                     {}
func count() int                     { return 0 }
