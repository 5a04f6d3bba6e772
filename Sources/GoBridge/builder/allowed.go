package builder

import "strings"

// A solution may use what a package below std replaces, and what this file lists. Anything else in the standard
// library is refused, so that nothing that a later Go adds can escape the simulation.

// wholePackages only compute, read files or print. They have nothing to do with goroutines, time or chance.
var wholePackages []string = strings.Fields(`
	bufio bytes cmp compress/flate compress/gzip compress/lzw compress/zlib container/heap container/list container/ring
	crypto crypto/aes crypto/hmac crypto/md5 crypto/sha1 crypto/sha256 crypto/sha3 crypto/sha512 crypto/subtle
	encoding encoding/ascii85 encoding/base32 encoding/base64 encoding/binary encoding/csv encoding/gob encoding/hex
	encoding/json encoding/pem encoding/xml errors flag hash hash/adler32 hash/crc32 hash/crc64 hash/fnv html
	html/template index/suffixarray io/fs log/slog math math/big math/bits math/cmplx net/http/pprof net/netip net/url
	os/user path path/filepath regexp regexp/syntax slices sort strconv strings structs text/scanner text/tabwriter
	text/template unicode unicode/utf16 unicode/utf8 unique unsafe`)

// allowedNames has the harmless names of the other packages. A type comes with all its methods, unless some are listed.
// Constants and fields are always allowed.
var allowedNames map[string]string = map[string]string{
	"context":     `Background CancelCauseFunc CancelFunc Canceled Context DeadlineExceeded TODO WithValue WithoutCancel`,
	"crypto/rand": `Int`,
	"fmt": `Append Appendf Appendln Errorf FormatString Formatter Fscan Fscanf Fscanln GoStringer ScanState Scanner
		Sprint Sprintf Sprintln Sscan Sscanf Sscanln State Stringer`,
	"io": `ByteReader ByteScanner ByteWriter Closer Copy CopyBuffer CopyN Discard EOF ErrClosedPipe ErrNoProgress
		ErrShortBuffer ErrShortWrite ErrUnexpectedEOF LimitReader LimitedReader MultiReader MultiWriter NewOffsetWriter
		NewSectionReader NopCloser OffsetWriter ReadAll ReadAtLeast ReadCloser ReadFull ReadSeekCloser ReadSeeker
		ReadWriteCloser ReadWriteSeeker ReadWriter Reader ReaderAt ReaderFrom RuneReader RuneScanner SectionReader Seeker
		StringWriter TeeReader WriteCloser WriteSeeker WriteString Writer WriterAt WriterTo`,
	"io/ioutil":    `Discard NopCloser ReadAll ReadDir ReadFile`,
	"iter":         `Pull Pull2 Seq Seq2`,
	"log":          `Flags Prefix SetFlags SetOutput SetPrefix Writer`,
	"maps":         `Clone Collect Copy Equal EqualFunc Insert`,
	"math/rand":    `New NewZipf Rand Source Source64 Zipf`,
	"math/rand/v2": `ChaCha8 New NewZipf PCG Rand Source Zipf`,
	"net/http": `DefaultServeMux Dir ErrServerClosed Error FileServer Handler HandlerFunc Header NewServeMux NotFound
		Redirect Request ResponseWriter ServeMux StatusText StripPrefix`,
	"os": `Args DirEntry DirFS Environ ErrClosed ErrDeadlineExceeded ErrExist ErrInvalid ErrNotExist ErrPermission
		Executable Expand ExpandEnv File FileInfo FileMode Getegid Getenv Geteuid Getgid Getpagesize Getuid Getwd Hostname
		Interrupt IsExist IsNotExist IsPathSeparator IsPermission IsTimeout Kill LinkError LookupEnv Lstat PathError
		ReadDir ReadFile Readlink SameFile Setenv Signal Stat Stderr Stdout SyscallError TempDir Unsetenv UserCacheDir
		UserConfigDir UserHomeDir`,
	"reflect": `Append AppendSlice ArrayOf ChanDir ChanOf Copy DeepEqual FuncOf Indirect Kind MakeChan MakeFunc MakeMap
		MakeMapWithSize MakeSlice MapOf Method New NewAt PointerTo PtrTo SliceAt SliceHeader SliceOf StringHeader
		StructField StructOf StructTag Swapper Type TypeAssert TypeFor TypeOf Value ValueError ValueOf
		VisibleFields Zero` + methods("Value", `Addr Bool Bytes Call CallSlice CanAddr CanComplex CanConvert CanFloat
		CanInt CanInterface CanSet CanUint Cap Clear Comparable Complex Convert Elem Equal Field
		FieldByIndex FieldByIndexErr FieldByName FieldByNameFunc Fields Float Grow Index Int Interface IsNil IsValid IsZero Kind
		Len MapIndex Method MethodByName Methods NumField NumMethod OverflowComplex OverflowFloat OverflowInt OverflowUint
		Pointer Set SetBool SetBytes SetCap SetComplex SetFloat SetInt SetLen SetMapIndex SetPointer SetString SetUint
		SetZero Slice Slice3 String Type Uint UnsafeAddr UnsafePointer`),
	"runtime": `Caller Callers CallersFrames Error Frame Frames Func FuncForPC GOROOT Goexit KeepAlive MemProfileRate
		MemStats PanicNilError ReadMemStats SetBlockProfileRate SetMutexProfileFraction Stack TypeAssertionError Version`,
	"runtime/debug": `BuildInfo FreeOSMemory GCStats PrintStack ReadBuildInfo ReadGCStats SetGCPercent SetMaxThreads
		SetMemoryLimit SetTraceback Stack`,
	"runtime/pprof": `Do Label LabelSet Labels Lookup Profile Profiles SetGoroutineLabels WithLabels WriteHeapProfile`,
	"runtime/trace": `IsEnabled Log Logf NewTask Region StartRegion Task WithRegion`,
	"sync":          `Locker`,
	"sync/atomic": `Bool Int32 Int64 Pointer Uint32 Uint64 Uintptr Value CompareAndSwapPointer LoadPointer StorePointer
		SwapPointer` + combined("Add And CompareAndSwap Load Or Store Swap", "Int32 Int64 Uint32 Uint64 Uintptr") +
		combined("Bool. Int32. Int64. Pointer. Uint32. Uint64. Uintptr. Value.",
			"Add And CompareAndSwap Load Or Store Swap"),
	"syscall": `Errno Signal`,
	// A helper for the solution's own tests may lie beside Raft's methods. Nothing calls it here.
	"testing": `B Short T TB Testing Verbose common`,
	"time": `Date Duration FixedZone LoadLocation LoadLocationFromTZData Local Location Month Parse ParseDuration
		ParseError ParseInLocation Time UTC Unix UnixMicro UnixMilli Weekday`,
}

func methods(receiver, names string) string { return combined(receiver+".", names) }

// combined joins each of the first words with each of the second.
func combined(first, second string) (names string) {
	for _, prefix := range strings.Fields(first) {
		for _, suffix := range strings.Fields(second) {
			names += " " + prefix + suffix
		}
	}
	return names
}

// isAllowed says whether a solution may use a name, such as Duration or Duration.String, as it is.
func isAllowed(path, name string) bool {
	names := allowedNames[path]
	if receiver, _, isMethod := strings.Cut(name, "."); isMethod && !strings.Contains(names, " "+receiver+".") {
		name = receiver
	}
	return contains(wholePackages, path) || contains(strings.Fields(names), name)
}
