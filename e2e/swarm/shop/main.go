// The service of the tests and the demo. A request for /work takes 20 ms of processor time; any other takes none.
package main

import (
	"context"
	"log"
	"net"
	"net/http"
	"os"
	"os/signal"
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

// stopAfterARequest lets a server that is told to stop answer once more, so that it cuts off no request.
func stopAfterARequest(server *http.Server) {
	stop := make(chan os.Signal, 1)
	signal.Notify(stop, syscall.SIGTERM)
	answered := make(chan struct{})
	server.ConnState = func(_ net.Conn, state http.ConnState) {
		if state == http.StateIdle {
			select {
			case answered <- struct{}{}:
			default:
			}
		}
	}
	go func() {
		<-stop
		select {
		case <-answered:
		case <-time.After(2 * time.Second):
		}
		server.Shutdown(context.Background())
		os.Exit(0)
	}()
}

func main() {
	if os.Getenv("BROKEN") != "" {
		log.Fatal("this version does not start")
	}
	server := &http.Server{Addr: ":80", Handler: http.HandlerFunc(func(_ http.ResponseWriter, request *http.Request) {
		if request.URL.Path != "/work" {
			return
		}
		runtime.LockOSThread()
		defer runtime.UnlockOSThread()
		for end := used() + 20*time.Millisecond; used() < end && request.Context().Err() == nil; {
		}
	})}
	if os.Getenv("GRACEFUL") != "" {
		stopAfterARequest(server)
	}
	if err := server.ListenAndServe(); err != http.ErrServerClosed {
		log.Fatal(err)
	}
	select {}
}
