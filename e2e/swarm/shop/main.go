// The service of the tests and the demo. A request for /work takes 20 ms of processor time; any other takes none.
package main

import (
	"log"
	"net/http"
	"os"
	"runtime"
	"syscall"
	"time"
)

func used() time.Duration {
	var usage syscall.Rusage
	if err := syscall.Getrusage(syscall.RUSAGE_THREAD, &usage); err != nil {
		log.Fatal(err)
	}
	return time.Duration(usage.Utime.Nano() + usage.Stime.Nano())
}

func main() {
	if os.Getenv("BROKEN") != "" {
		log.Fatal("this version does not start")
	}
	log.Fatal(http.ListenAndServe(":80", http.HandlerFunc(func(_ http.ResponseWriter, request *http.Request) {
		if request.URL.Path != "/work" {
			return
		}
		runtime.LockOSThread()
		defer runtime.UnlockOSThread()
		for end := used() + 20*time.Millisecond; used() < end && request.Context().Err() == nil; {
		}
	})))
}
